# The releases up to 84c56053 declared every enum closed, but the features after each of them needed these values.
# They cannot be withdrawn: stored votes, meetings and audit logs contain them, and newer clients expect them.
# A strict client of an older release fails on a value that it does not know; docs/api.md tells how to avoid that.
#
# ReleasedContractsTest accepts exactly these values, against those releases only, and only in enums that are open today.

gateway:
  Problem.code: [forbidden, internal-error, membership-unknown, not-found, unauthenticated, unavailable]

media-service:
  Problem.code: [document-too-large, file-encrypted, file-with-macros]

notification-service:
  NotificationKindResponse: [MEMBERSHIP_CHANGED, TRUSTEE]
  Variant: [WITHDRAWAL, WITHDRAWAL_CHANGEABLE, WEIGHT, ROLE, BEGIN, CONTINUE, OPEN]

proposal-service:
  ApprovalRuleResponse.base: [PRESENT_WEIGHT]
  Problem.code: [amendment-decided, amendment-undecided, item-voted, meeting-full, meeting-state, no-second-round,
    text-changed, token-not-ready, token-rules-unfit, token-space, too-many-amendments, vote-undecided,
    too-heavy-for-secret, weights-do-not-fit, discussion-closed, muted, space-closed, space-limit-reached, text-unfit]
  QuorumRuleResponse.base: [PRESENT, PRESENT_WEIGHT, PRESENT_OR_REPRESENTED]
  StepKind: [CORRECTED, RESUMED, ADDENDUM]

user-service:
  AuditKindResponse: [LISTING_CHANGED]
  ChangeKindResponse: [INVITATION, ADDRESSLESS, LETTER_CODE]
  ColumnMeaning: [MEMBER_NUMBER, STREET, HOUSE_NUMBER, POSTCODE, TOWN, COUNTRY]
  LinkKind: [SIGN_IN, BALLOT]
  ListQuestion.parameter: [group, repeated, rounded]
  Problem.code: [takeover-waits, already-invited, invalid-wallet-signature, letter-code-exists,
    member-without-address, not-in-token-space, token-refused, too-many-holders, wallet-only, full-sign-in-required,
    invalid-code, password-exists, weight-decimals-in-use, weights-do-not-fit]

voting-service:
  BallotPreview.outcome: [NOT_PRESENT]
  Electorate.state: [CANCELED]
  Measure: [PRESENT, PRESENT_WEIGHT, PRESENT_OR_REPRESENTED]
  Problem.code: [amendment-decided, amendment-undecided, chain-unavailable, invalid-sheet, invalid-signature,
    item-voted, join-closed, journal-full, meeting-full, meeting-state, no-second-round, not-present, proxy-chain,
    proxy-changed, proxy-limit, second-officer-needed, sheet-changed, sheet-closed, sheet-not-due, sheet-not-empty,
    sheet-not-handed-over, signature-required, space-closed, text-changed, vote-open, vote-undecided, wrong-revision,
    invalid-trustee-message, secret-vote]
  ReasonStep.code: [WITHDRAWN, NO_VOTE, DEFAULT_OPTION_NOT_BEATEN, MAJORITY_NOT_REACHED, MINIMUM_NOT_REACHED,
    SECOND_ROUND, TIE_RUNOFF, TIE_STANDS, SEATS_EMPTY, SEALED]

proposal.extended.v1:
  reason: [CHAIR]
proposal.published.v1:
  rules.approval.base: [PRESENT_WEIGHT]
  rules.quorum.base: [PRESENT, PRESENT_WEIGHT, PRESENT_OR_REPRESENTED]
vote.failed.v1:
  reason: [SUPPLY_MISMATCH, TRUSTEES_LEFT, RESTORED, PAPER_MISSING, NODES_FAILED, TOO_MANY_HOLDERS]
vote.window-moved.v1:
  reason: [CHAIR]
