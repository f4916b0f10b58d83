# What this version promised wrongly: a place as the tests of e2e name it, and why it is right now.
openapi:
  "put /api/v1/spaces/{idOrSlug}/delegations body.readable": >-
    It was described by mistake; who sent it was refused.
  "put /api/v1/spaces/{idOrSlug}/settings body.signOffs.count": &asked >-
    Settings without it were always refused; the description did not say so.
  "put /api/v1/spaces/{idOrSlug}/settings body.timelock.challengeSeconds": *asked
  "put /api/v1/spaces/{idOrSlug}/settings body.timelock.minDelaySeconds": *asked
  "put /api/v1/spaces/{idOrSlug}/settings body.timelock.graceSeconds": *asked
  "put /api/v1/spaces/{idOrSlug}/settings body.onlyByProposal": *asked
