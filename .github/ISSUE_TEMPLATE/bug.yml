name: Something does not work
description: A fault in the platform, its tools or the manual. For a vulnerability, follow SECURITY.md instead.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: >-
        Issues are public. Leave out `.env`, tokens, links from mails, trustees' sheets, and the names and ballots of
        members.
  - type: input
    id: version
    attributes:
      label: Version
      description: It is at the bottom of every page. In a checkout, name the commit.
    validations: {required: true}
  - type: dropdown
    id: installation
    attributes:
      label: How does it run?
      options: [Somebody else runs it, Docker Compose, Kubernetes, ./dao up, Only tally or the verifier]
  - type: textarea
    id: steps
    attributes:
      label: What did you do?
      description: The steps, and your browser or client. For a wrong count, a small vote file with invented voters.
    validations: {required: true}
  - type: textarea
    id: outcome
    attributes:
      label: What happened, and what did you expect?
      description: Add the error message and the lines of the log, if there are any.
    validations: {required: true}
