name: Something is missing
description: A decision that your group cannot make with the platform, or only with effort.
labels: [enhancement]
body:
  - type: textarea
    id: need
    attributes:
      label: What does your group want to do?
      description: Say what kind of group it is, and how large. If statutes or a law demand it, quote the rule.
    validations: {required: true}
  - type: textarea
    id: today
    attributes:
      label: How do you do it today?
  - type: textarea
    id: suggestion
    attributes:
      label: How could it work?
