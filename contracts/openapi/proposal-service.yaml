# Generated from the service's code; contracts/README.md says how. Do not edit.
---
openapi: 3.1.0
components:
  schemas:
    Action:
      type: object
      required:
      - kind
      properties:
        kind:
          $ref: "#/components/schemas/ActionKind"
        url:
          type: string
          maxLength: 2000
          description: "WEBHOOK: the https URL that gets a signed POST."
        headers:
          type: object
          additionalProperties:
            type: string
          description: "WEBHOOK: at most 10 headers. They are public, like the whole\
            \ action."
        userId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "ROLE: the user who gets the role."
        role:
          $ref: "#/components/schemas/SpaceRole"
          type: string
          description: "ROLE: the new role."
        changes:
          type: object
          additionalProperties: {}
          description: "SETTINGS: a JSON merge patch for the settings of the space."
        description:
          type: string
          maxLength: 5000
          description: "MANUAL: what people have to do. An admin then marks it as\
            \ done."
    ActionKind:
      type: string
      enum:
      - WEBHOOK
      - ROLE
      - SETTINGS
      - MANUAL
    ActionStatus:
      type: string
      enum:
      - PENDING
      - DONE
      - FAILED
    AmendmentDecision:
      type: string
      enum:
      - ADMIT
      - REFUSE
      - ADOPT
    AmendmentDecisionRequest:
      type: object
      required:
      - decision
      - textHash
      properties:
        decision:
          $ref: "#/components/schemas/AmendmentDecision"
        textHash:
          type: string
          description: The hash of the amendment's text that the chair has read.
        reason:
          type: string
          maxLength: 5000
          description: Public. Required to refuse.
    AmendmentRequest:
      type: object
      required:
      - baseHash
      properties:
        itemId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: Required for a new amendment.
        baseHash:
          type: string
          description: The hash of the item's text that the mover has read.
        title:
          type: string
          minLength: 1
          maxLength: 200
        body:
          type: string
          maxLength: 50000
        choices:
          type: array
          maxItems: 500
          items:
            type: string
        moverId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "The member for whom the chair or the secretary enters a new\
            \ amendment. By default, the caller."
        replacesHash:
          type: string
          description: "For a rewording: the hash of the amendment's text that the\
            \ caller has read."
    AmendmentState:
      type: string
      x-extensible-enum:
      - PROPOSED
      - ADMITTED
      - VOTING
      - ADOPTED
      - REJECTED
      - REFUSED
      - OUTDATED
      - WITHDRAWN
    ApprovalRule:
      type: object
      required:
      - base
      - comparison
      - numerator
      - denominator
      description: The share that must be in favour. Basic votes always have this
        rule.
      properties:
        base:
          type: string
          enum:
          - FOR_AGAINST
          - CAST
          - ELIGIBLE
          - PRESENT_WEIGHT
        comparison:
          type: string
          enum:
          - GT
          - GE
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    Attempt:
      type: object
      required:
      - attempt
      - startedAt
      - endedAt
      - result
      - detail
      properties:
        attempt:
          type: integer
          format: int32
          description: "The number of the attempt, from 1."
        startedAt:
          $ref: "#/components/schemas/Instant"
        endedAt:
          type:
          - string
          - "null"
          description: "Null while the attempt is running, and if it was interrupted."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        result:
          description: "UNSURE: it is retried. REFUSED: it is retried only when an\
            \ admin asks for it."
          anyOf:
          - type:
            - string
            - "null"
            enum:
            - DONE
            - UNSURE
            - REFUSED
          - type: "null"
        detail:
          type:
          - string
          - "null"
          description: "What the receiver responded, or why there was no response."
    CalendarAddress:
      type: object
      required:
      - spaceId
      - path
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        path:
          type: string
          examples:
          - /api/v1/proposals/calendar/2BvhGkQbT1cMZ0n4w8s7yXaPq5rJdLfE
          description: The path to subscribe to. Everyone who knows it can read the
            titles of the space's votes.
    CancelRequest:
      type: object
      required:
      - reason
      properties:
        reason:
          type: string
          minLength: 1
          maxLength: 5000
          description: Public.
    Cancellation:
      type: object
      required:
      - at
      - by
      - reason
      properties:
        at:
          $ref: "#/components/schemas/Instant"
        by:
          $ref: "#/components/schemas/UUID"
        reason:
          type: string
    Comment:
      type: object
      required:
      - id
      - proposalId
      - authorId
      - parentId
      - body
      - createdAt
      - deletedAt
      - revision
      - editedAt
      - hiddenAt
      - hideReason
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        proposalId:
          $ref: "#/components/schemas/UUID"
        authorId:
          $ref: "#/components/schemas/UUID"
        parentId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        body:
          type:
          - string
          - "null"
          description: Markdown. Null if the comment was taken down or is hidden.
        createdAt:
          $ref: "#/components/schemas/Instant"
        deletedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        revision:
          type: integer
          format: int32
          description: "Counts the texts of the comment, from 1."
        editedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        hiddenAt:
          type:
          - string
          - "null"
          description: "When a moderator hid it, if it is hidden."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        hideReason:
          type:
          - string
          - "null"
          description: Why it is hidden.
    CommentEditRequest:
      type: object
      required:
      - body
      properties:
        body:
          type: string
          minLength: 1
          maxLength: 5000
          description: Markdown.
    CommentHistory:
      type: object
      required:
      - commentId
      - revisions
      properties:
        commentId:
          $ref: "#/components/schemas/UUID"
        revisions:
          type: array
          items:
            $ref: "#/components/schemas/CommentRevision"
    CommentPage:
      type: object
      required:
      - items
      - nextCursor
      - discussion
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Comment"
        nextCursor:
          type:
          - string
          - "null"
        discussion:
          $ref: "#/components/schemas/Discussion"
    CommentReport:
      type: object
      required:
      - proposalId
      - commentId
      - authorId
      - body
      - reporterId
      - reason
      - reportedAt
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        commentId:
          $ref: "#/components/schemas/UUID"
        authorId:
          $ref: "#/components/schemas/UUID"
        body:
          type:
          - string
          - "null"
          description: The comment. Null if it was taken down since.
        reporterId:
          $ref: "#/components/schemas/UUID"
        reason:
          type: string
        reportedAt:
          $ref: "#/components/schemas/Instant"
    CommentReportPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/CommentReport"
        nextCursor:
          type:
          - string
          - "null"
    CommentRequest:
      type: object
      required:
      - body
      properties:
        body:
          type: string
          minLength: 1
          maxLength: 5000
          description: Markdown.
        parentId:
          type:
          - string
          - "null"
          description: The comment on the same proposal that this one replies to.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
    CommentRevision:
      type: object
      required:
      - revision
      - body
      - writtenAt
      properties:
        revision:
          type: integer
          format: int32
          description: "Counts the texts of the comment, from 1."
        body:
          type:
          - string
          - "null"
          description: Markdown. Null if its author removed it.
        writtenAt:
          $ref: "#/components/schemas/Instant"
    CopyKind:
      type: string
      enum:
      - COPY
      - SECOND_MEETING
      - REHEARSAL
    CorrectedPart:
      type: string
      x-extensible-enum:
      - TITLE
      - START
      - END
      - PLACE
      - MESSAGE
      - RULES
      - AGENDA
    CorrectionRequest:
      type: object
      required:
      - meeting
      properties:
        meeting:
          $ref: "#/components/schemas/MeetingRequest"
          type: object
          description: "The whole notice. Items that stay have their ids. Amounts\
            \ have the decimals of the meeting, and officers stay unless it names\
            \ them."
        reason:
          type:
          - string
          - "null"
          maxLength: 5000
          description: "For the mail to all members, and the minutes."
    DefaultOptionRule:
      type: object
      description: The option that stands for none of the others.
      properties:
        option:
          type: integer
          format: int32
          description: "The number of the option. Without it, the last option is meant."
          minimum: 1
        quorum:
          $ref: "#/components/schemas/OptionQuorumRule"
        majorities:
          type: array
          items:
            $ref: "#/components/schemas/OptionMajorityRule"
    DelegationCap:
      type: object
      description: "The most weight that one delegate may receive: an amount, or a\
        \ share of all weight."
      properties:
        amount:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    DelegationRule:
      type: object
      required:
      - depth
      description: "How many delegates in a row weight may pass through, and how much\
        \ one delegate may receive."
      properties:
        depth:
          type: string
          pattern: "^[0-8]$"
        cap:
          $ref: "#/components/schemas/DelegationCap"
        mostOwners:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: The most members whom one delegate may represent. Only in meetings.
    Discussion:
      type: object
      required:
      - proposalId
      - open
      - closedAt
      - closedBy
      - reason
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        open:
          type: boolean
        closedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        closedBy:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        reason:
          type:
          - string
          - "null"
    DraftPatch:
      type: object
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 200
        body:
          type:
          - string
          - "null"
          maxLength: 50000
        system:
          type: string
          enum:
          - basic
          - optimistic
          - single-choice
          - approval
          - weighted
          - quadratic
          - score
          - borda
          - ranked-choice
          - stv
          - copeland
          - schulze
          - budget
        choices:
          type:
          - array
          - "null"
          maxItems: 500
          minItems: 1
          uniqueItems: true
          items:
            type: string
        rules:
          $ref: "#/components/schemas/Rules"
        startsAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        endsAt:
          $ref: "#/components/schemas/Instant"
        labels:
          type:
          - array
          - "null"
          maxItems: 10
          uniqueItems: true
          items:
            type: string
        actions:
          type:
          - array
          - "null"
          maxItems: 10
          items:
            $ref: "#/components/schemas/Action"
        timelock:
          $ref: "#/components/schemas/TimelockWish"
    DraftRequest:
      type: object
      required:
      - spaceId
      - title
      - system
      - endsAt
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        title:
          type: string
          minLength: 1
          maxLength: 200
        body:
          type:
          - string
          - "null"
          maxLength: 50000
          description: Markdown. It can be left out.
        system:
          type: string
          enum:
          - basic
          - optimistic
          - single-choice
          - approval
          - weighted
          - quadratic
          - score
          - borda
          - ranked-choice
          - stv
          - copeland
          - schulze
          - budget
        choices:
          type: array
          maxItems: 500
          minItems: 1
          uniqueItems: true
          items:
            type: string
          description: "1 to 200 characters each. Only an election can have a single\
            \ one. A basic vote always has For, Against and Abstain, and does not\
            \ need to send them."
        rules:
          $ref: "#/components/schemas/Rules"
          description: "Only what differs from the defaults of the voting system,\
            \ or a preset and what differs from it. docs/formats/vote-file.md describes\
            \ all rules."
        startsAt:
          type:
          - string
          - "null"
          description: "Null or missing: the vote starts when the proposal is published."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        endsAt:
          $ref: "#/components/schemas/Instant"
        labels:
          type: array
          maxItems: 10
          uniqueItems: true
          items:
            type: string
          description: 1 to 40 characters each. They are stored in lower case.
        actions:
          type:
          - array
          - "null"
          maxItems: 10
          items:
            $ref: "#/components/schemas/Action"
          description: "The actions that are carried out, in this order, after the\
            \ proposal has succeeded and its timelock has passed."
        timelock:
          $ref: "#/components/schemas/TimelockWish"
        weightDecimals:
          type: integer
          format: int32
          description: "For a copy: the decimals of the amounts in rules and actions.\
            \ They are converted to those of the space, which they have by default."
          maximum: 18
          minimum: 0
    EndingRule:
      type: object
      description: The rules that may move the end of a vote.
      properties:
        extensionSeconds:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: How long the vote continues at least after the first ballot
            that reaches the quorum.
        superQuorum:
          $ref: "#/components/schemas/SupportRule"
          type: object
          description: The weight in favour that ends the vote at once as passed.
        early:
          type: boolean
          description: Whether the vote ends as soon as no further ballot can change
            its outcome.
        chair:
          type: boolean
          description: "Whether the chair can close and extend the vote. Outside a\
            \ meeting, admins can."
    ExecutedAction:
      type: object
      required:
      - position
      - action
      - status
      - executionId
      - doneAt
      - doneBy
      - note
      - attempts
      properties:
        position:
          type: integer
          format: int32
          description: "The position of the action, from 1."
        action:
          $ref: "#/components/schemas/ActionResponse"
        status:
          $ref: "#/components/schemas/ActionStatus"
        executionId:
          type:
          - string
          - "null"
          description: The same for every attempt. Webhooks send it as their delivery
            id. Null until the proposal has succeeded.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        doneAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        doneBy:
          type:
          - string
          - "null"
          description: The admin who marked a manual action as done.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        note:
          type:
          - string
          - "null"
        attempts:
          type: array
          items:
            $ref: "#/components/schemas/Attempt"
    Execution:
      type: object
      required:
      - proposalId
      - state
      - actions
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        state:
          $ref: "#/components/schemas/ProposalStateResponse"
        actions:
          type: array
          items:
            $ref: "#/components/schemas/ExecutedAction"
    Instant:
      type: string
      format: date-time
      examples:
      - 2022-03-10T16:15:50Z
    Meeting:
      type: object
      required:
      - id
      - spaceId
      - state
      - details
      - officers
      - items
      - steps
      - notes
      - cancelReason
      - noticedEndsAt
      - weightDecimals
      - weightUnit
      - version
      - textVersion
      - origin
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        state:
          $ref: "#/components/schemas/MeetingState"
        details:
          $ref: "#/components/schemas/MeetingDetails"
        officers:
          $ref: "#/components/schemas/MeetingOfficers"
        items:
          type: array
          items:
            $ref: "#/components/schemas/MeetingItem"
        steps:
          type: array
          items:
            $ref: "#/components/schemas/MeetingStep"
          description: Its history from the notice on. Steps are only appended.
        notes:
          type: string
          description: For the minutes.
        cancelReason:
          type:
          - string
          - "null"
        noticedEndsAt:
          description: The end that the notice has named.
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        weightDecimals:
          type: integer
          format: int32
          description: The decimals of the amounts in its rules.
        weightUnit:
          type:
          - string
          - "null"
        version:
          type: integer
          format: int64
          description: "Counts the changes, from 1."
        textVersion:
          type: integer
          format: int64
          description: The last version that did more than open or decide a vote.
        origin:
          description: Null unless it is a copy.
          anyOf:
          - $ref: "#/components/schemas/MeetingOrigin"
            type: object
          - type: "null"
    MeetingAmendment:
      type: object
      required:
      - id
      - moverId
      - movedAt
      - state
      - baseHash
      - text
      - voting
      - reason
      - votes
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        moverId:
          $ref: "#/components/schemas/UUID"
        movedAt:
          $ref: "#/components/schemas/Instant"
        state:
          $ref: "#/components/schemas/AmendmentState"
        baseHash:
          type: string
          description: The hash of the text that it changes.
        text:
          $ref: "#/components/schemas/MeetingText"
        voting:
          $ref: "#/components/schemas/MeetingRules"
        reason:
          type:
          - string
          - "null"
          description: Why the chair has refused it.
        votes:
          type: array
          items:
            $ref: "#/components/schemas/MeetingVote"
    MeetingCopyRequest:
      type: object
      properties:
        kind:
          $ref: "#/components/schemas/CopyKind"
          type: string
          description: "By default, COPY."
        proxies:
          type: boolean
          description: "Whether the proxies are carried over. By default they are\
            \ for a second meeting, and if the meeting was called off."
    MeetingCorrection:
      type: object
      required:
      - parts
      - itemIds
      - before
      properties:
        parts:
          type: array
          items:
            $ref: "#/components/schemas/CorrectedPart"
        itemIds:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: "The items that were added, changed or removed."
        before:
          $ref: "#/components/schemas/MeetingNotice"
          type: object
          description: The notice that it has replaced.
    MeetingDetails:
      type: object
      required:
      - title
      - form
      - startsAt
      - endsAt
      - place
      - joining
      - proxyLimit
      - paper
      - quorum
      properties:
        title:
          type: string
        form:
          $ref: "#/components/schemas/MeetingForm"
        startsAt:
          $ref: "#/components/schemas/Instant"
        endsAt:
          $ref: "#/components/schemas/Instant"
        place:
          type:
          - string
          - "null"
        joining:
          type:
          - string
          - "null"
          description: How to join online. Only members are told.
        proxyLimit:
          type:
          - integer
          - "null"
          format: int32
          description: "The most proxies of one holder. Null: any number."
        paper:
          type: boolean
          description: Whether tellers may enter paper ballots and shows of hands.
        quorum:
          description: The quorum of items that name none.
          anyOf:
          - $ref: "#/components/schemas/QuorumRuleResponse"
          - type: "null"
        convener:
          type: string
          description: "Who calls the meeting, such as the board."
        message:
          type: string
          description: The covering text of the notice.
    MeetingForm:
      type: string
      enum:
      - HALL
      - ONLINE
      - HYBRID
      - POSTAL
    MeetingItem:
      type: object
      required:
      - id
      - text
      - original
      - voting
      - inNotice
      - note
      - amendments
      - votes
      - number
      - excluded
      - withdrawn
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        text:
          $ref: "#/components/schemas/MeetingText"
        original:
          description: "The text before the first adopted amendment, if there is one."
          anyOf:
          - $ref: "#/components/schemas/MeetingText"
            type: object
          - type: "null"
        voting:
          description: Null for a heading.
          anyOf:
          - $ref: "#/components/schemas/MeetingRules"
            type: object
          - type: "null"
        inNotice:
          type: boolean
          description: False if it was added after the notice.
        note:
          type: string
          description: For the minutes.
        amendments:
          type: array
          items:
            $ref: "#/components/schemas/MeetingAmendment"
        votes:
          type: array
          items:
            $ref: "#/components/schemas/MeetingVote"
        number:
          type:
          - string
          - "null"
          description: "Its number on the agenda, such as 2a. Null: its position."
        excluded:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The members whom the notice bars from voting on it.
        withdrawn:
          type: array
          items:
            type: string
          description: The candidates who have withdrawn.
    MeetingItemRequest:
      type: object
      required:
      - title
      properties:
        title:
          type: string
          minLength: 1
          maxLength: 200
        body:
          type:
          - string
          - "null"
          maxLength: 50000
          description: Markdown.
        heading:
          type: boolean
          description: "A heading is not voted on. Its system, choices and rules are\
            \ ignored."
        system:
          type: string
          examples:
          - basic
          description: "The voting system, as in a proposal. By default, basic."
        choices:
          type: array
          maxItems: 500
          items:
            type: string
        rules:
          $ref: "#/components/schemas/Rules"
          description: "As in a proposal, but the meeting decides on visibility, ending,\
            \ invitees, proxies and paper."
        number:
          type:
          - string
          - "null"
          maxLength: 12
          description: "Its number on the agenda, such as 2a. By default, its position."
        excluded:
          type: array
          maxItems: 200
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The members who may not vote on it.
        id:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "In a correction, the item that it replaces. It is ignored\
            \ elsewhere."
    MeetingMotion:
      type: object
      required:
      - text
      - voting
      properties:
        text:
          $ref: "#/components/schemas/MeetingText"
        voting:
          $ref: "#/components/schemas/MeetingRules"
    MeetingNotesRequest:
      type: object
      properties:
        notes:
          type: string
          maxLength: 20000
        items:
          type: object
          additionalProperties:
            type: string
          description: "Notes by the ids of items, up to 5,000 characters each."
        declarations:
          type: object
          additionalProperties:
            type: string
          description: "The chair's declarations by the ids of proposals, up to 1,000\
            \ characters each."
        replaces:
          $ref: "#/components/schemas/ReadNotes"
          type: object
          description: "The texts as the caller has read them. If one of them has\
            \ changed since, nothing is stored."
    MeetingNotice:
      type: object
      required:
      - title
      - form
      - startsAt
      - endsAt
      - place
      - joiningHash
      - proxyLimit
      - paper
      - items
      properties:
        title:
          type: string
        form:
          $ref: "#/components/schemas/MeetingForm"
        startsAt:
          $ref: "#/components/schemas/Instant"
        endsAt:
          $ref: "#/components/schemas/Instant"
        place:
          type:
          - string
          - "null"
        joiningHash:
          type:
          - string
          - "null"
          description: SHA-256 of how to join. Only members are told.
        proxyLimit:
          type:
          - integer
          - "null"
          format: int32
        paper:
          type: boolean
        items:
          type: array
          items:
            $ref: "#/components/schemas/NoticedItem"
    MeetingOfficers:
      type: object
      required:
      - chairId
      - secretaryId
      - tellerIds
      properties:
        chairId:
          $ref: "#/components/schemas/UUID"
        secretaryId:
          $ref: "#/components/schemas/UUID"
        tellerIds:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    MeetingOfficersRequest:
      type: object
      properties:
        chairId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "By default, the caller."
        secretaryId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "By default, the caller."
        tellerIds:
          type: array
          maxItems: 20
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    MeetingOrigin:
      type: object
      required:
      - meetingId
      - kind
      - proxies
      properties:
        meetingId:
          $ref: "#/components/schemas/UUID"
        kind:
          $ref: "#/components/schemas/CopyKindResponse"
        proxies:
          type: boolean
          description: Whether its proxies are carried over when the notice is sent.
    MeetingPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MeetingSummary"
        nextCursor:
          type:
          - string
          - "null"
    MeetingPart:
      type: object
      required:
      - meetingId
      - itemId
      - amendmentId
      - kind
      - form
      - inNotice
      - heldAt
      - excluded
      - meetingTitle
      - withdrawn
      - rehearsal
      properties:
        meetingId:
          $ref: "#/components/schemas/UUID"
        itemId:
          $ref: "#/components/schemas/UUID"
        amendmentId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        kind:
          $ref: "#/components/schemas/VoteKind"
        form:
          $ref: "#/components/schemas/MeetingForm"
        inNotice:
          type: boolean
          description: False if the item was added after the notice.
        heldAt:
          description: "When the vote was held, if it was entered afterwards."
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        excluded:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The members who may not vote in it.
        meetingTitle:
          type:
          - string
          - "null"
          description: The title of the meeting when the vote was opened.
        withdrawn:
          type: array
          items:
            type: integer
            format: int32
          description: "The candidates who have withdrawn before it, by their numbers\
            \ from 1."
        rehearsal:
          type: boolean
          description: "Whether the meeting is a rehearsal, which decides nothing."
    MeetingRequest:
      type: object
      required:
      - title
      - form
      - items
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: Required for a new meeting. It never changes.
        title:
          type: string
          minLength: 1
          maxLength: 200
        form:
          $ref: "#/components/schemas/MeetingForm"
        startsAt:
          type:
          - string
          - "null"
          description: "Only a postal meeting can leave it out, and then starts with\
            \ its notice."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        endsAt:
          type:
          - string
          - "null"
          description: "Required for a postal meeting. Otherwise it is for calendars,\
            \ and three hours after the start by default."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        place:
          type:
          - string
          - "null"
          maxLength: 500
          description: Required for HALL and HYBRID.
        joining:
          type:
          - string
          - "null"
          maxLength: 2000
          description: How to join. Required for ONLINE and HYBRID.
        proxyLimit:
          type:
          - integer
          - "null"
          format: int32
          description: "The most proxies of one holder. Null: any number."
          maximum: 1000
          minimum: 0
        paper:
          type: boolean
          description: Whether tellers may enter paper ballots. It takes two officers.
        quorum:
          $ref: "#/components/schemas/QuorumRule"
          description: "The quorum of items that name none. By default, that of the\
            \ space."
        officers:
          $ref: "#/components/schemas/MeetingOfficersRequest"
        items:
          type: array
          maxItems: 50
          minItems: 1
          items:
            $ref: "#/components/schemas/MeetingItemRequest"
        convener:
          type:
          - string
          - "null"
          maxLength: 200
          description: "Who calls the meeting, such as the board."
        message:
          type:
          - string
          - "null"
          maxLength: 5000
          description: The covering text of the notice.
    MeetingRules:
      type: object
      required:
      - system
      - rules
      - rulesHash
      properties:
        system:
          type: string
          examples:
          - basic
        rules:
          $ref: "#/components/schemas/RulesResponse"
          description: "In a draft, the rules that were chosen. From the notice on,\
            \ the complete ones."
        rulesHash:
          type:
          - string
          - "null"
          description: Null in a draft.
    MeetingState:
      type: string
      x-extensible-enum:
      - DRAFT
      - NOTICED
      - ENDED
      - FINISHED
      - CANCELED
    MeetingStep:
      type: object
      required:
      - kind
      - at
      - by
      - subjectId
      - officers
      properties:
        kind:
          $ref: "#/components/schemas/StepKind"
        at:
          $ref: "#/components/schemas/Instant"
        by:
          description: Null if a vote has adopted an amendment.
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        subjectId:
          description: "The added item, the adopted amendment or the opened proposal."
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        officers:
          description: "The officers from this step on, if it names them."
          anyOf:
          - $ref: "#/components/schemas/MeetingOfficers"
            type: object
          - type: "null"
        text:
          type: string
          description: "The text of an addendum, or the reason for a correction."
        correction:
          $ref: "#/components/schemas/MeetingCorrection"
    MeetingSummary:
      type: object
      required:
      - id
      - spaceId
      - state
      - title
      - form
      - startsAt
      - endsAt
      - place
      - rehearsal
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        state:
          $ref: "#/components/schemas/MeetingState"
        title:
          type: string
        form:
          $ref: "#/components/schemas/MeetingForm"
        startsAt:
          $ref: "#/components/schemas/Instant"
        endsAt:
          $ref: "#/components/schemas/Instant"
        place:
          type:
          - string
          - "null"
        rehearsal:
          type: boolean
    MeetingText:
      type: object
      required:
      - title
      - body
      - choices
      - hash
      properties:
        title:
          type: string
        body:
          type: string
          description: Markdown.
        choices:
          type: array
          items:
            type: string
        hash:
          type: string
          description: "SHA-256 of the canonical JSON of bodyHash, choices and title."
    MeetingVote:
      type: object
      required:
      - proposalId
      - kind
      - textHash
      - openedAt
      - heldAt
      - excluded
      - outcome
      - secondRound
      - declaration
      - canceledBy
      - cancelReason
      - noBallots
      - winners
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        kind:
          $ref: "#/components/schemas/VoteKind"
        textHash:
          type: string
          description: "The hash of the text of the item, the amendment or the second\
            \ round."
        openedAt:
          $ref: "#/components/schemas/Instant"
        heldAt:
          description: "When it was held, if it was entered afterwards."
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        excluded:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The members who may not vote in it.
        outcome:
          type:
          - string
          - "null"
          examples:
          - SUCCEEDED
          description: "The outcome of the proposal, or CANCELED. Null until then."
        secondRound:
          description: The second round that the chair can open after it.
          anyOf:
          - $ref: "#/components/schemas/MeetingMotion"
            type: object
          - type: "null"
        declaration:
          type: string
          description: "The chair's declaration, for the minutes."
        canceledBy:
          description: The account that has canceled it; only zeros for the platform.
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        cancelReason:
          type:
          - string
          - "null"
        noBallots:
          type: boolean
          description: "Whether it has ended without a ballot, and so has decided\
            \ nothing."
        winners:
          type: array
          items:
            type: string
          description: The choices that have won.
    Method:
      type: object
      description: "The options of the voting system. Each system has its own, and\
        \ some have none."
      properties:
        none:
          type: boolean
          description: "approval: whether a ballot may approve of no option."
        normalised:
          type: boolean
          description: "quadratic, copeland: whether scores are scaled so that their\
            \ sum is the weight of all ballots."
        most:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "score: the most points that a ballot can give to one option."
        partial:
          type: boolean
          description: "Ranked ballots: whether they may leave options out."
        equal:
          type: boolean
          description: "borda, copeland, schulze: whether options may share a rank."
        unranked:
          type: string
          enum:
          - EQUAL_LAST
          - NOT_COMPARED
          description: "borda, copeland, schulze: how options are ranked that a ballot\
            \ leaves out."
        skippedRanks:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "ranked-choice, stv: how many ranks in a row may be skipped\
            \ before a ballot is exhausted."
        overvote:
          type: string
          enum:
          - INVALID
          - EXHAUST
          - SKIP
          description: "ranked-choice, stv: what happens with a ballot that gives\
            \ two options the same rank."
        duplicate:
          type: string
          enum:
          - INVALID
          - EXHAUST
          - SKIP
          description: "ranked-choice, stv: what happens with a ballot that ranks\
            \ an option twice."
        elimination:
          type: string
          enum:
          - SINGLE
          - BATCH
          description: "ranked-choice: BATCH eliminates all options at once that cannot\
            \ catch up."
        stop:
          type: string
          enum:
          - MAJORITY
          - TWO_LEFT
          description: "ranked-choice: when the count stops."
        tieBreak:
          type: string
          enum:
          - EARLIER_ROUNDS
          - LISTED
          - REVERSED
          - SEEDED
          description: "ranked-choice, stv, budget: which of several tied options\
            \ is eliminated first, or is the first to get its cost."
        seed:
          type: string
          minLength: 1
          maxLength: 200
          description: The seed of the random order for SEEDED.
        leaveFirst:
          type: array
          items:
            type: integer
            format: int32
          description: "ranked-choice: the numbers of the options that are eliminated\
            \ first."
        seats:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "stv, approval: how many options win. It makes approval an\
            \ election."
        shuffled:
          type: boolean
          description: "approval with seats: whether each voter sees the candidates\
            \ in another order."
        secondRound:
          type: boolean
          description: "approval with seats: whether a second round fills the seats\
            \ for which too few candidates have the majority."
        quota:
          type: string
          enum:
          - DROOP
          - HAGENBACH_BISCHOFF
          - HARE
          description: "stv: how the weight is computed that wins a seat."
        averageSupport:
          type: boolean
          description: "copeland: whether average support decides between options\
            \ with equal victories."
        strength:
          type: string
          enum:
          - WINNING_VOTES
          - MARGINS
          - RATIO
          description: "schulze: how the strength of a victory over another option\
            \ is measured."
        budget:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "budget: the amount that can be spent."
        costs:
          type: array
          items:
            type: string
          description: "budget: the cost of each option, in the order of the choices."
        mostApprovals:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "budget: how many options a ballot may approve of; 0 for any\
            \ number. approval with seats: the same, by default as many as there are\
            \ seats."
        misfit:
          type: string
          enum:
          - SKIP
          - STOP
          description: "budget: what happens when the next option costs more than\
            \ is left."
    ModerationAction:
      type: string
      x-extensible-enum:
      - COMMENT_HIDDEN
      - COMMENT_SHOWN
      - COMMENT_TAKEN_DOWN
      - REPORTS_DISMISSED
      - DISCUSSION_CLOSED
      - DISCUSSION_OPENED
      - MEMBER_MUTED
      - MEMBER_UNMUTED
      - FILE_REMOVED
    ModerationEntry:
      type: object
      required:
      - id
      - spaceId
      - action
      - moderatorId
      - proposalId
      - commentId
      - userId
      - reason
      - mutedUntil
      - fileKey
      - actedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        action:
          $ref: "#/components/schemas/ModerationAction"
        moderatorId:
          $ref: "#/components/schemas/UUID"
        proposalId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        commentId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        userId:
          type:
          - string
          - "null"
          description: "Whom it concerns: the author of the comment, or the member"
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        reason:
          type:
          - string
          - "null"
        mutedUntil:
          type:
          - string
          - "null"
          description: When a member may comment again
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        fileKey:
          type:
          - string
          - "null"
          description: The key of the file that was removed. Texts may still refer
            to it
        actedAt:
          $ref: "#/components/schemas/Instant"
    ModerationEntryPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ModerationEntry"
        nextCursor:
          type:
          - string
          - "null"
    MuteRequest:
      type: object
      required:
      - until
      - reason
      properties:
        until:
          $ref: "#/components/schemas/Instant"
          type: string
          description: "When the member may comment again, at most 366 days from now."
        reason:
          type: string
          minLength: 1
          maxLength: 5000
          description: Public.
    MutedMember:
      type: object
      required:
      - spaceId
      - userId
      - mutedUntil
      - mutedAt
      - mutedBy
      - reason
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        userId:
          $ref: "#/components/schemas/UUID"
        mutedUntil:
          $ref: "#/components/schemas/Instant"
        mutedAt:
          $ref: "#/components/schemas/Instant"
        mutedBy:
          $ref: "#/components/schemas/UUID"
        reason:
          type: string
    MutedMemberPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MutedMember"
        nextCursor:
          type:
          - string
          - "null"
    NoteRequest:
      type: object
      required:
      - note
      properties:
        note:
          type: string
          minLength: 1
          maxLength: 5000
          description: Public.
    NoticedItem:
      type: object
      required:
      - id
      - title
      - choices
      - textHash
      - rulesHash
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        title:
          type: string
        choices:
          type: array
          items:
            type: string
        textHash:
          type:
          - string
          - "null"
        rulesHash:
          type:
          - string
          - "null"
    OptionMajorityRule:
      type: object
      required:
      - option
      - numerator
      - denominator
      description: The majority that one option needs over the default one.
      properties:
        option:
          type: integer
          format: int32
          minimum: 1
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    OptionQuorumRule:
      type: object
      description: "The weight that must prefer an option to the default one: an amount,\
        \ or a multiple of a root."
      properties:
        amount:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        roots:
          $ref: "#/components/schemas/RootsRule"
    Proposal:
      type: object
      required:
      - id
      - spaceId
      - number
      - authorId
      - kind
      - title
      - body
      - system
      - choices
      - labels
      - rules
      - rulesHash
      - state
      - outcome
      - actions
      - actionsHash
      - timelock
      - signing
      - startsAt
      - endsAt
      - scheduledEndsAt
      - electorateReadyAt
      - createdAt
      - updatedAt
      - publishedAt
      - startedAt
      - cancellation
      - concludedAt
      - executedAt
      - veto
      - runoffOf
      - runoffProposalId
      - revision
      - version
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        number:
          type: integer
          format: int64
          description: "Counts the proposals of the space, from 1."
        authorId:
          $ref: "#/components/schemas/UUID"
        kind:
          type: string
          examples:
          - STANDARD
        title:
          type: string
        body:
          type: string
          description: Markdown.
        system:
          type: string
          examples:
          - single-choice
        choices:
          type: array
          items:
            type: string
        withdrawn:
          type: array
          items:
            type: integer
            format: int32
          description: "The numbers of the candidates who have withdrawn, from 1.\
            \ Missing if there are none."
        labels:
          type: array
          items:
            type: string
        rules:
          description: "In a draft, the rules that the author chose (null: the defaults).\
            \ Afterwards, the complete frozen rules."
          anyOf:
          - $ref: "#/components/schemas/RulesResponse"
          - type: "null"
        rulesHash:
          type:
          - string
          - "null"
          description: SHA-256 of the canonical rules. Null in a draft.
        weightDecimals:
          type: integer
          format: int32
          examples:
          - 2
          description: "The decimals of the amounts in its rules and actions, and\
            \ of all weights of its vote. They no longer change once the vote has\
            \ started. Missing if there are none."
        weightUnit:
          type: string
          examples:
          - shares
          description: What these weights are called.
        state:
          $ref: "#/components/schemas/ProposalStateResponse"
        outcome:
          type:
          - string
          - "null"
          description: How the vote ended. Null until the result is certified.
          anyOf:
          - $ref: "#/components/schemas/ProposalOutcome"
          - type: "null"
        actions:
          type: array
          items:
            $ref: "#/components/schemas/ActionResponse"
          description: "The actions that are carried out if the proposal succeeds,\
            \ in this order."
        actionsHash:
          type:
          - string
          - "null"
          description: SHA-256 of the canonical actions. Null in a draft and without
            actions.
        timelock:
          type:
          - object
          - "null"
          description: How long the actions wait. Null without actions.
          anyOf:
          - $ref: "#/components/schemas/Timelock"
          - type: "null"
        signing:
          type:
          - object
          - "null"
          description: The signatures that are needed before the vote. Null if none
            are needed.
          anyOf:
          - $ref: "#/components/schemas/Signing"
          - type: "null"
        startsAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        endsAt:
          $ref: "#/components/schemas/Instant"
        scheduledEndsAt:
          type:
          - string
          - "null"
          description: "The end that was published, if the vote has moved its end\
            \ since then."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        electorateReadyAt:
          type:
          - string
          - "null"
          description: When the electorate was frozen. Voting starts after that.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        createdAt:
          $ref: "#/components/schemas/Instant"
        updatedAt:
          $ref: "#/components/schemas/Instant"
        publishedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        startedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        cancellation:
          anyOf:
          - $ref: "#/components/schemas/Cancellation"
          - type: "null"
        concludedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        executedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        veto:
          type:
          - object
          - "null"
          description: "Who vetoed its actions, and why."
          anyOf:
          - $ref: "#/components/schemas/Cancellation"
          - type: "null"
        runoffOf:
          type:
          - string
          - "null"
          description: The proposal that this one is the runoff of.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        runoffProposalId:
          type:
          - string
          - "null"
          description: "The runoff that followed this proposal, after a tie or without\
            \ a majority."
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        meeting:
          $ref: "#/components/schemas/MeetingPart"
          type: object
          description: Its place in a meeting. Missing in other proposals.
        revision:
          type: integer
          format: int32
          description: "Counts the wordings, from 1."
        version:
          type: integer
          format: int64
          description: "Counts the changes, from 0."
    ProposalOutcome:
      type: string
      x-extensible-enum:
      - SUCCEEDED
      - DEFEATED
      - NO_QUORUM
      - TIED
      - VETOED
      - SURVEY_DONE
      - HELD
    ProposalPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProposalSummary"
        nextCursor:
          type:
          - string
          - "null"
    ProposalStage:
      type: string
      enum:
      - DRAFT
      - UPCOMING
      - OPEN
      - ACCEPTED
      - REJECTED
      - CLOSED
    ProposalState:
      type: string
      enum:
      - DRAFT
      - SIGNING
      - PENDING
      - ACTIVE
      - TALLYING
      - HELD
      - COMPLETED
      - DEFEATED
      - NO_QUORUM
      - TIED
      - SURVEY_DONE
      - VETOED
      - CHALLENGE
      - QUEUED
      - EXECUTED
      - EXECUTED_WITH_ERRORS
      - EXPIRED
      - CANCELED
    ProposalSummary:
      type: object
      required:
      - id
      - spaceId
      - number
      - authorId
      - title
      - system
      - labels
      - state
      - startsAt
      - endsAt
      - createdAt
      - publishedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        number:
          type: integer
          format: int64
        authorId:
          $ref: "#/components/schemas/UUID"
        title:
          type: string
        system:
          type: string
        labels:
          type: array
          items:
            type: string
        state:
          $ref: "#/components/schemas/ProposalStateResponse"
        startsAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        endsAt:
          $ref: "#/components/schemas/Instant"
        createdAt:
          $ref: "#/components/schemas/Instant"
        publishedAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        meeting:
          $ref: "#/components/schemas/MeetingPart"
          type: object
          description: Its place in a meeting. Missing in other proposals.
    ProposalVersion:
      type: object
      required:
      - revision
      - editedBy
      - editedAt
      - published
      - content
      properties:
        revision:
          type: integer
          format: int32
        editedBy:
          $ref: "#/components/schemas/UUID"
        editedAt:
          $ref: "#/components/schemas/Instant"
        published:
          type: boolean
          description: Whether this is the wording that was published.
        content:
          $ref: "#/components/schemas/ProposalWording"
          description: The content of this version.
    ProposalVersionPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProposalVersion"
        nextCursor:
          type:
          - string
          - "null"
    ProposalWording:
      type: object
      required:
      - title
      - body
      - system
      - choices
      - rules
      - startsAt
      - endsAt
      - labels
      properties:
        title:
          type: string
        body:
          type: string
          description: Markdown.
        system:
          type: string
          examples:
          - single-choice
        choices:
          type: array
          items:
            type: string
        rules:
          anyOf:
          - $ref: "#/components/schemas/RulesResponse"
          - type: "null"
        startsAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        endsAt:
          $ref: "#/components/schemas/Instant"
        labels:
          type: array
          items:
            type: string
        actions:
          type: array
          items:
            $ref: "#/components/schemas/ActionResponse"
        timelock:
          $ref: "#/components/schemas/TimelockWish"
    QuorumRule:
      type: object
      required:
      - base
      - comparison
      description: "The participation that a vote needs: an amount of weight, or a\
        \ share of all weight."
      properties:
        base:
          type: string
          enum:
          - CAST
          - FOR_ABSTAIN
          - FOR
          - AGAINST
          - TURNOUT
          - PRESENT_OR_REPRESENTED
          - PRESENT
          - PRESENT_WEIGHT
        comparison:
          type: string
          enum:
          - GT
          - GE
        amount:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    ReadNotes:
      type: object
      properties:
        notes:
          type: string
        items:
          type: object
          additionalProperties:
            type: string
        declarations:
          type: object
          additionalProperties:
            type: string
    ReasonRequest:
      type: object
      required:
      - reason
      properties:
        reason:
          type: string
          minLength: 1
          maxLength: 5000
    RootsRule:
      type: object
      required:
      - numerator
      - denominator
      description: A multiple of the square root of all eligible weight.
      properties:
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    Rules:
      type:
      - object
      - "null"
      description: How a vote is counted and decided. Authors and spaces write only
        what differs from the defaults. The frozen rules are complete. docs/formats/vote-file.md
        describes every field.
      properties:
        system:
          type: string
          enum:
          - basic
          - optimistic
          - single-choice
          - approval
          - weighted
          - quadratic
          - score
          - borda
          - ranked-choice
          - stv
          - copeland
          - schulze
          - budget
          description: The voting system of the proposal.
        preset:
          type: string
          enum:
          - snapshot-basic
          - openzeppelin-governor
          - compound-bravo
          - aragon-majority
          - dao-dao-single
          - realms
          - cosmos-gov
          - debian
          description: The preset that the other values come from. Frozen rules contain
            the values themselves.
        method:
          $ref: "#/components/schemas/Method"
        quorum:
          $ref: "#/components/schemas/QuorumRule"
        approval:
          $ref: "#/components/schemas/ApprovalRule"
        minimumApproval:
          $ref: "#/components/schemas/SupportRule"
        changeOfVote:
          type: string
          enum:
          - NONE
          - UNTIL_CLOSE
          - UNTIL_LAST
        visibility:
          type: string
          enum:
          - PUBLIC_LIVE
          - HIDDEN_UNTIL_CLOSE
        ties:
          type: string
          enum:
          - DEFEAT
          - STATUS_QUO
          - RUNOFF
          - SEEDED_DRAW
        tieSeed:
          type: string
          minLength: 1
          maxLength: 200
          description: The seed of the random draw for SEEDED_DRAW.
        finalMinutes:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "UNTIL_LAST: the number of minutes before the end in which\
            \ ballots can no longer be changed."
        veto:
          $ref: "#/components/schemas/VetoRule"
        defaultOption:
          $ref: "#/components/schemas/DefaultOptionRule"
        ending:
          $ref: "#/components/schemas/EndingRule"
        delegation:
          $ref: "#/components/schemas/DelegationRule"
        token:
          $ref: "#/components/schemas/TokenRule"
        survey:
          type: boolean
          description: "Whether the vote is a survey, which decides nothing."
        inviteesEligible:
          type: boolean
          description: Whether people with an open personal invitation at the start
            count as eligible. They can vote once they accept.
        secret:
          type: string
          enum:
          - belenios-3.3.0
          description: "Makes ballots secret, by this protocol. For basic, optimistic,\
            \ single-choice, approval, budget and score."
        oneMemberOneVote:
          type: boolean
          description: "Whether each voter has one vote, whatever weight the space\
            \ gives them. Amounts in the rules then count votes."
        leastBallots:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "The number of secret ballots below which nothing is decrypted,\
            \ from 1 to 100,000; 1 if it is missing."
        paper:
          type: boolean
          description: Whether tellers may enter paper ballots. Only in meetings.
        edition:
          type: string
          enum:
          - "1"
          - "2"
          description: Which edition of the rules for ties applies. Complete rules
            without it use the first edition.
    Signature:
      type: object
      required:
      - userId
      - signedAt
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        signedAt:
          $ref: "#/components/schemas/Instant"
    Signing:
      type: object
      required:
      - required
      - role
      - signed
      properties:
        required:
          type: integer
          format: int32
          description: How many other members must sign.
        role:
          $ref: "#/components/schemas/SpaceRole"
          type: string
          description: The lowest role that may sign.
        signed:
          type: integer
          format: int32
          description: How many have signed.
    SpaceRole:
      type: string
      enum:
      - OWNER
      - ADMIN
      - MODERATOR
      - AUTHOR
      - MEMBER
      - GUARDIAN
    StepKind:
      type: string
      x-extensible-enum:
      - NOTICE
      - OFFICERS
      - ITEM_ADDED
      - AMENDED
      - OPENED
      - EXTENDED
      - ENDED
      - FINISHED
      - CANCELED
      - CORRECTED
      - RESUMED
      - ADDENDUM
    SupportRule:
      type: object
      required:
      - comparison
      description: "The weight in favour that a vote needs, no matter how much is\
        \ against: an amount, or a share of all weight."
      properties:
        comparison:
          type: string
          enum:
          - GT
          - GE
        amount:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    Timelock:
      type: object
      required:
      - delaySeconds
      - predecessorId
      - challengeEndsAt
      - eta
      - expiresAt
      properties:
        delaySeconds:
          type:
          - integer
          - "null"
          format: int64
          description: How long the actions wait after the challenge period. In a
            draft this is what the author asked for.
        predecessorId:
          type:
          - string
          - "null"
          description: The proposal whose actions must be done before.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        challengeEndsAt:
          type:
          - string
          - "null"
          description: The end of the challenge period. Until then the proposal is
            in CHALLENGE.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        eta:
          type:
          - string
          - "null"
          description: When the first action may be carried out.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        expiresAt:
          type:
          - string
          - "null"
          description: After this time no action is carried out.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    TimelockWish:
      type:
      - object
      - "null"
      properties:
        delaySeconds:
          type: integer
          format: int64
          description: How long the actions wait after the challenge period. The space's
            minimum applies if it is longer.
          maximum: 31536000
          minimum: 0
        predecessorId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: A published proposal of the same space whose actions must be
            done before.
    TokenRule:
      type: object
      required:
      - chainId
      - contract
      - decimals
      - weightDecimals
      - minimum
      - excluded
      - delegation
      - leadSeconds
      description: The token whose holders vote. Publishing takes it from the settings
        of the space; authors cannot choose it.
      properties:
        chainId:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        contract:
          type: string
          pattern: "^0x[0-9a-f]{40}$"
        decimals:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        weightDecimals:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: Balances are rounded down to so many decimals.
        minimum:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: The least weight that has a vote.
        excluded:
          type: array
          items:
            type: string
          description: "Addresses without a vote, such as a treasury."
        delegation:
          type: string
          enum:
          - NONE
          - TOKEN
          description: TOKEN counts the delegations in the token's contract.
        leadSeconds:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: The vote's block is the last one that is at least so much older
            than its start.
    UUID:
      type: string
      format: uuid
      pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    VetoRule:
      type: object
      required:
      - base
      - comparison
      - numerator
      - denominator
      description: "The share of vetoes that defeats a basic vote. The vote then has\
        \ a fourth choice, Veto."
      properties:
        base:
          type: string
          enum:
          - CAST
          - ELIGIBLE
        comparison:
          type: string
          enum:
          - GT
          - GE
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    VoteKind:
      type: string
      x-extensible-enum:
      - FIRST
      - AGAIN
      - SECOND_ROUND
    WebhookKey:
      type: object
      required:
      - spaceId
      - key
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        key:
          type: string
          description: "The key of the HMAC-SHA256. Use the bytes of this text as\
            \ they are, without decoding."
    Problem:
      type: object
      required:
      - type
      - title
      - status
      - detail
      - code
      additionalProperties: true
      description: An error (RFC 9457); some have more fields
      properties:
        type:
          type: string
          description: "urn:rechain-dao:problem: and the code"
        title:
          type: string
          description: The same for every occurrence
        status:
          type: integer
          description: The HTTP status
        detail:
          type: string
          description: "What is wrong with this request, for people"
        code:
          type: string
          description: "The stable code of the error, for programs"
          x-extensible-enum:
          - action-not-open
          - action-unfit
          - amendment-decided
          - amendment-undecided
          - bad-gateway
          - default-rules-unfit
          - discussion-closed
          - execution-under-way
          - forbidden
          - gateway-timeout
          - headers-too-large
          - idempotency-key-reused
          - internal-error
          - item-voted
          - malformed-request
          - meeting-full
          - meeting-state
          - membership-unknown
          - method-not-allowed
          - muted
          - no-second-round
          - not-acceptable
          - not-found
          - own-proposal
          - payload-too-large
          - precondition-failed
          - precondition-required
          - predecessor-unknown
          - proposal-threshold
          - request-timeout
          - schedule-passed
          - space-closed
          - space-limit-reached
          - state-conflict
          - text-changed
          - text-unfit
          - token-not-ready
          - token-rules-unfit
          - token-space
          - too-heavy-for-secret
          - too-many-amendments
          - too-many-proposals
          - too-many-requests
          - unauthenticated
          - unavailable
          - unsupported-media-type
          - uri-too-long
          - vote-undecided
          - weights-do-not-fit
        traceId:
          type: string
          description: Finds the request in the logs
        errors:
          type: array
          items:
            type: object
            required:
            - field
            - rule
            - message
            description: A rule that the request breaks
            properties:
              field:
                type: string
                description: "Where: a field, a parameter, a header, a line"
              rule:
                type: string
                description: The stable name of the rule
              message:
                type: string
                description: "What is wrong, for people"
          description: The rules that the request breaks
    ActionKindResponse:
      type: string
      x-extensible-enum:
      - WEBHOOK
      - ROLE
      - SETTINGS
      - MANUAL
    ActionResponse:
      type: object
      required:
      - kind
      properties:
        kind:
          $ref: "#/components/schemas/ActionKindResponse"
        url:
          type: string
          maxLength: 2000
          description: "WEBHOOK: the https URL that gets a signed POST."
        headers:
          type: object
          additionalProperties:
            type: string
          description: "WEBHOOK: at most 10 headers. They are public, like the whole\
            \ action."
        userId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "ROLE: the user who gets the role."
        role:
          $ref: "#/components/schemas/SpaceRole"
          type: string
          description: "ROLE: the new role."
        changes:
          type: object
          additionalProperties: {}
          description: "SETTINGS: a JSON merge patch for the settings of the space."
        description:
          type: string
          maxLength: 5000
          description: "MANUAL: what people have to do. An admin then marks it as\
            \ done."
    ApprovalRuleResponse:
      type: object
      required:
      - base
      - comparison
      - numerator
      - denominator
      description: The share that must be in favour. Basic votes always have this
        rule.
      properties:
        base:
          type: string
          x-extensible-enum:
          - FOR_AGAINST
          - CAST
          - ELIGIBLE
          - PRESENT_WEIGHT
        comparison:
          type: string
          enum:
          - GT
          - GE
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    CopyKindResponse:
      type: string
      x-extensible-enum:
      - COPY
      - SECOND_MEETING
      - REHEARSAL
    MethodResponse:
      type: object
      description: "The options of the voting system. Each system has its own, and\
        \ some have none."
      properties:
        none:
          type: boolean
          description: "approval: whether a ballot may approve of no option."
        normalised:
          type: boolean
          description: "quadratic, copeland: whether scores are scaled so that their\
            \ sum is the weight of all ballots."
        most:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "score: the most points that a ballot can give to one option."
        partial:
          type: boolean
          description: "Ranked ballots: whether they may leave options out."
        equal:
          type: boolean
          description: "borda, copeland, schulze: whether options may share a rank."
        unranked:
          type: string
          description: "borda, copeland, schulze: how options are ranked that a ballot\
            \ leaves out."
          x-extensible-enum:
          - EQUAL_LAST
          - NOT_COMPARED
        skippedRanks:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "ranked-choice, stv: how many ranks in a row may be skipped\
            \ before a ballot is exhausted."
        overvote:
          type: string
          description: "ranked-choice, stv: what happens with a ballot that gives\
            \ two options the same rank."
          x-extensible-enum:
          - INVALID
          - EXHAUST
          - SKIP
        duplicate:
          type: string
          description: "ranked-choice, stv: what happens with a ballot that ranks\
            \ an option twice."
          x-extensible-enum:
          - INVALID
          - EXHAUST
          - SKIP
        elimination:
          type: string
          description: "ranked-choice: BATCH eliminates all options at once that cannot\
            \ catch up."
          x-extensible-enum:
          - SINGLE
          - BATCH
        stop:
          type: string
          description: "ranked-choice: when the count stops."
          x-extensible-enum:
          - MAJORITY
          - TWO_LEFT
        tieBreak:
          type: string
          description: "ranked-choice, stv, budget: which of several tied options\
            \ is eliminated first, or is the first to get its cost."
          x-extensible-enum:
          - EARLIER_ROUNDS
          - LISTED
          - REVERSED
          - SEEDED
        seed:
          type: string
          minLength: 1
          maxLength: 200
          description: The seed of the random order for SEEDED.
        leaveFirst:
          type: array
          items:
            type: integer
            format: int32
          description: "ranked-choice: the numbers of the options that are eliminated\
            \ first."
        seats:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "stv, approval: how many options win. It makes approval an\
            \ election."
        shuffled:
          type: boolean
          description: "approval with seats: whether each voter sees the candidates\
            \ in another order."
        secondRound:
          type: boolean
          description: "approval with seats: whether a second round fills the seats\
            \ for which too few candidates have the majority."
        quota:
          type: string
          description: "stv: how the weight is computed that wins a seat."
          x-extensible-enum:
          - DROOP
          - HAGENBACH_BISCHOFF
          - HARE
        averageSupport:
          type: boolean
          description: "copeland: whether average support decides between options\
            \ with equal victories."
        strength:
          type: string
          description: "schulze: how the strength of a victory over another option\
            \ is measured."
          x-extensible-enum:
          - WINNING_VOTES
          - MARGINS
          - RATIO
        budget:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "budget: the amount that can be spent."
        costs:
          type: array
          items:
            type: string
          description: "budget: the cost of each option, in the order of the choices."
        mostApprovals:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "budget: how many options a ballot may approve of; 0 for any\
            \ number. approval with seats: the same, by default as many as there are\
            \ seats."
        misfit:
          type: string
          description: "budget: what happens when the next option costs more than\
            \ is left."
          x-extensible-enum:
          - SKIP
          - STOP
    ProposalStateResponse:
      type: string
      x-extensible-enum:
      - DRAFT
      - SIGNING
      - PENDING
      - ACTIVE
      - TALLYING
      - HELD
      - COMPLETED
      - DEFEATED
      - NO_QUORUM
      - TIED
      - SURVEY_DONE
      - VETOED
      - CHALLENGE
      - QUEUED
      - EXECUTED
      - EXECUTED_WITH_ERRORS
      - EXPIRED
      - CANCELED
    QuorumRuleResponse:
      type: object
      required:
      - base
      - comparison
      description: "The participation that a vote needs: an amount of weight, or a\
        \ share of all weight."
      properties:
        base:
          type: string
          x-extensible-enum:
          - CAST
          - FOR_ABSTAIN
          - FOR
          - AGAINST
          - TURNOUT
          - PRESENT_OR_REPRESENTED
          - PRESENT
          - PRESENT_WEIGHT
        comparison:
          type: string
          enum:
          - GT
          - GE
        amount:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
    RulesResponse:
      type:
      - object
      - "null"
      description: How a vote is counted and decided. Authors and spaces write only
        what differs from the defaults. The frozen rules are complete. docs/formats/vote-file.md
        describes every field.
      properties:
        system:
          type: string
          description: The voting system of the proposal.
          x-extensible-enum:
          - basic
          - optimistic
          - single-choice
          - approval
          - weighted
          - quadratic
          - score
          - borda
          - ranked-choice
          - stv
          - copeland
          - schulze
          - budget
        preset:
          type: string
          description: The preset that the other values come from. Frozen rules contain
            the values themselves.
          x-extensible-enum:
          - snapshot-basic
          - openzeppelin-governor
          - compound-bravo
          - aragon-majority
          - dao-dao-single
          - realms
          - cosmos-gov
          - debian
        method:
          $ref: "#/components/schemas/MethodResponse"
        quorum:
          $ref: "#/components/schemas/QuorumRuleResponse"
        approval:
          $ref: "#/components/schemas/ApprovalRuleResponse"
        minimumApproval:
          $ref: "#/components/schemas/SupportRule"
        changeOfVote:
          type: string
          x-extensible-enum:
          - NONE
          - UNTIL_CLOSE
          - UNTIL_LAST
        visibility:
          type: string
          x-extensible-enum:
          - PUBLIC_LIVE
          - HIDDEN_UNTIL_CLOSE
        ties:
          type: string
          x-extensible-enum:
          - DEFEAT
          - STATUS_QUO
          - RUNOFF
          - SEEDED_DRAW
        tieSeed:
          type: string
          minLength: 1
          maxLength: 200
          description: The seed of the random draw for SEEDED_DRAW.
        finalMinutes:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "UNTIL_LAST: the number of minutes before the end in which\
            \ ballots can no longer be changed."
        veto:
          $ref: "#/components/schemas/VetoRuleResponse"
        defaultOption:
          $ref: "#/components/schemas/DefaultOptionRule"
        ending:
          $ref: "#/components/schemas/EndingRule"
        delegation:
          $ref: "#/components/schemas/DelegationRule"
        token:
          $ref: "#/components/schemas/TokenRule"
        survey:
          type: boolean
          description: "Whether the vote is a survey, which decides nothing."
        inviteesEligible:
          type: boolean
          description: Whether people with an open personal invitation at the start
            count as eligible. They can vote once they accept.
        secret:
          type: string
          description: "Makes ballots secret, by this protocol. For basic, optimistic,\
            \ single-choice, approval, budget and score."
          x-extensible-enum:
          - belenios-3.3.0
        oneMemberOneVote:
          type: boolean
          description: "Whether each voter has one vote, whatever weight the space\
            \ gives them. Amounts in the rules then count votes."
        leastBallots:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "The number of secret ballots below which nothing is decrypted,\
            \ from 1 to 100,000; 1 if it is missing."
        paper:
          type: boolean
          description: Whether tellers may enter paper ballots. Only in meetings.
        edition:
          type: string
          description: Which edition of the rules for ties applies. Complete rules
            without it use the first edition.
          x-extensible-enum:
          - "1"
          - "2"
    VetoRuleResponse:
      type: object
      required:
      - base
      - comparison
      - numerator
      - denominator
      description: "The share of vetoes that defeats a basic vote. The vote then has\
        \ a fourth choice, Veto."
      properties:
        base:
          type: string
          x-extensible-enum:
          - CAST
          - ELIGIBLE
        comparison:
          type: string
          enum:
          - GT
          - GE
        numerator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
        denominator:
          type: string
          pattern: "^(0|[1-9][0-9]{0,37})$"
  securitySchemes:
    accessToken:
      description: The access token of a sign-in
      type: http
      scheme: bearer
      bearerFormat: JWT
  responses:
    DiscussionClosed:
      description: discussion-closed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            discussion-closed:
              $ref: "#/components/examples/DiscussionClosed"
    Forbidden:
      description: forbidden
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            forbidden:
              $ref: "#/components/examples/Forbidden"
    IdempotencyKeyReused:
      description: idempotency-key-reused
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            idempotency-key-reused:
              $ref: "#/components/examples/IdempotencyKeyReused"
    MalformedRequest:
      description: malformed-request
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            malformed-request:
              $ref: "#/components/examples/MalformedRequest"
    MeetingState:
      description: meeting-state
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            meeting-state:
              $ref: "#/components/examples/MeetingState"
    MembershipUnknown:
      description: membership-unknown
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            membership-unknown:
              $ref: "#/components/examples/MembershipUnknown"
    NotFound:
      description: not-found
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            not-found:
              $ref: "#/components/examples/NotFound"
    OtherError:
      description: Any other error
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    PayloadTooLarge:
      description: payload-too-large
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            payload-too-large:
              $ref: "#/components/examples/PayloadTooLarge"
    PreconditionFailed:
      description: precondition-failed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            precondition-failed:
              $ref: "#/components/examples/PreconditionFailed"
    PreconditionRequired:
      description: precondition-required
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            precondition-required:
              $ref: "#/components/examples/PreconditionRequired"
    SpaceClosed:
      description: space-closed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            space-closed:
              $ref: "#/components/examples/SpaceClosed"
    StateConflict:
      description: state-conflict
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            state-conflict:
              $ref: "#/components/examples/StateConflict"
    Unauthenticated:
      description: unauthenticated
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            unauthenticated:
              $ref: "#/components/examples/Unauthenticated"
    UnsupportedMediaType:
      description: unsupported-media-type
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            unsupported-media-type:
              $ref: "#/components/examples/UnsupportedMediaType"
  examples:
    ActionNotOpen:
      value:
        type: urn:rechain-dao:problem:action-not-open
        title: The action cannot be marked as done
        status: 409
        detail: Explains what is wrong with this request.
        code: action-not-open
        traceId: 0af7651916cd43dd8448eb211c80319c
    ActionUnfit:
      value:
        type: urn:rechain-dao:problem:action-unfit
        title: An action of the proposal cannot be carried out
        status: 409
        detail: Explains what is wrong with this request.
        code: action-unfit
        traceId: 0af7651916cd43dd8448eb211c80319c
    AmendmentDecided:
      value:
        type: urn:rechain-dao:problem:amendment-decided
        title: The amendment is no longer open
        status: 409
        detail: Explains what is wrong with this request.
        code: amendment-decided
        traceId: 0af7651916cd43dd8448eb211c80319c
    AmendmentUndecided:
      value:
        type: urn:rechain-dao:problem:amendment-undecided
        title: An amendment must be decided first
        status: 409
        detail: Explains what is wrong with this request.
        code: amendment-undecided
        traceId: 0af7651916cd43dd8448eb211c80319c
    DefaultRulesUnfit:
      value:
        type: urn:rechain-dao:problem:default-rules-unfit
        title: The space's default rules do not work with the voting system of the
          proposal
        status: 409
        detail: Explains what is wrong with this request.
        code: default-rules-unfit
        traceId: 0af7651916cd43dd8448eb211c80319c
    DiscussionClosed:
      value:
        type: urn:rechain-dao:problem:discussion-closed
        title: The discussion of the proposal is closed
        status: 409
        detail: Explains what is wrong with this request.
        code: discussion-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    ExecutionUnderWay:
      value:
        type: urn:rechain-dao:problem:execution-under-way
        title: An action of the proposal is being carried out
        status: 409
        detail: Explains what is wrong with this request.
        code: execution-under-way
        traceId: 0af7651916cd43dd8448eb211c80319c
    Forbidden:
      value:
        type: urn:rechain-dao:problem:forbidden
        title: You are not allowed to do this
        status: 403
        detail: Explains what is wrong with this request.
        code: forbidden
        traceId: 0af7651916cd43dd8448eb211c80319c
    IdempotencyKeyReused:
      value:
        type: urn:rechain-dao:problem:idempotency-key-reused
        title: The idempotency key was used for another request
        status: 422
        detail: Explains what is wrong with this request.
        code: idempotency-key-reused
        traceId: 0af7651916cd43dd8448eb211c80319c
    ItemVoted:
      value:
        type: urn:rechain-dao:problem:item-voted
        title: The item has been put to the vote
        status: 409
        detail: Explains what is wrong with this request.
        code: item-voted
        traceId: 0af7651916cd43dd8448eb211c80319c
    MalformedRequest:
      value:
        type: urn:rechain-dao:problem:malformed-request
        title: The request is not well formed
        status: 400
        detail: Explains what is wrong with this request.
        code: malformed-request
        traceId: 0af7651916cd43dd8448eb211c80319c
    MeetingFull:
      value:
        type: urn:rechain-dao:problem:meeting-full
        title: The meeting has reached one of its limits
        status: 409
        detail: Explains what is wrong with this request.
        code: meeting-full
        traceId: 0af7651916cd43dd8448eb211c80319c
    MeetingState:
      value:
        type: urn:rechain-dao:problem:meeting-state
        title: The state of the meeting does not allow this
        status: 409
        detail: Explains what is wrong with this request.
        code: meeting-state
        traceId: 0af7651916cd43dd8448eb211c80319c
    MembershipUnknown:
      value:
        type: urn:rechain-dao:problem:membership-unknown
        title: Your membership cannot be checked at the moment
        status: 503
        detail: Explains what is wrong with this request.
        code: membership-unknown
        traceId: 0af7651916cd43dd8448eb211c80319c
    Muted:
      value:
        type: urn:rechain-dao:problem:muted
        title: You may not comment in this space for a time
        status: 403
        detail: Explains what is wrong with this request.
        code: muted
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotFound:
      value:
        type: urn:rechain-dao:problem:not-found
        title: Not found
        status: 404
        detail: Explains what is wrong with this request.
        code: not-found
        traceId: 0af7651916cd43dd8448eb211c80319c
    OwnProposal:
      value:
        type: urn:rechain-dao:problem:own-proposal
        title: Authors cannot sign their own proposals
        status: 403
        detail: Explains what is wrong with this request.
        code: own-proposal
        traceId: 0af7651916cd43dd8448eb211c80319c
    PayloadTooLarge:
      value:
        type: urn:rechain-dao:problem:payload-too-large
        title: The request body is too large
        status: 413
        detail: Explains what is wrong with this request.
        code: payload-too-large
        traceId: 0af7651916cd43dd8448eb211c80319c
    PreconditionFailed:
      value:
        type: urn:rechain-dao:problem:precondition-failed
        title: The resource has changed since you read it
        status: 412
        detail: Explains what is wrong with this request.
        code: precondition-failed
        traceId: 0af7651916cd43dd8448eb211c80319c
    PreconditionRequired:
      value:
        type: urn:rechain-dao:problem:precondition-required
        title: The request must say which version it changes
        status: 428
        detail: Explains what is wrong with this request.
        code: precondition-required
        traceId: 0af7651916cd43dd8448eb211c80319c
    PredecessorUnknown:
      value:
        type: urn:rechain-dao:problem:predecessor-unknown
        title: The predecessor is not a published proposal of this space
        status: 409
        detail: Explains what is wrong with this request.
        code: predecessor-unknown
        traceId: 0af7651916cd43dd8448eb211c80319c
    ProposalThreshold:
      value:
        type: urn:rechain-dao:problem:proposal-threshold
        title: The author has too little voting weight to propose in this space
        status: 403
        detail: Explains what is wrong with this request.
        code: proposal-threshold
        traceId: 0af7651916cd43dd8448eb211c80319c
    SchedulePassed:
      value:
        type: urn:rechain-dao:problem:schedule-passed
        title: The voting window of the proposal is no longer possible
        status: 409
        detail: Explains what is wrong with this request.
        code: schedule-passed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SpaceClosed:
      value:
        type: urn:rechain-dao:problem:space-closed
        title: The space is closed
        status: 409
        detail: Explains what is wrong with this request.
        code: space-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SpaceLimitReached:
      value:
        type: urn:rechain-dao:problem:space-limit-reached
        title: The space has reached one of its limits
        status: 409
        detail: Explains what is wrong with this request.
        code: space-limit-reached
        traceId: 0af7651916cd43dd8448eb211c80319c
    StateConflict:
      value:
        type: urn:rechain-dao:problem:state-conflict
        title: The current state does not allow this
        status: 409
        detail: Explains what is wrong with this request.
        code: state-conflict
        traceId: 0af7651916cd43dd8448eb211c80319c
    TextChanged:
      value:
        type: urn:rechain-dao:problem:text-changed
        title: The text has changed since you read it
        status: 409
        detail: Explains what is wrong with this request.
        code: text-changed
        traceId: 0af7651916cd43dd8448eb211c80319c
    TextUnfit:
      value:
        type: urn:rechain-dao:problem:text-unfit
        title: A text of the draft breaks a rule and must be edited first
        status: 409
        detail: Explains what is wrong with this request.
        code: text-unfit
        traceId: 0af7651916cd43dd8448eb211c80319c
    TokenNotReady:
      value:
        type: urn:rechain-dao:problem:token-not-ready
        title: The holders of the space's token cannot vote on the proposal now
        status: 409
        detail: Explains what is wrong with this request.
        code: token-not-ready
        traceId: 0af7651916cd43dd8448eb211c80319c
    TokenRulesUnfit:
      value:
        type: urn:rechain-dao:problem:token-rules-unfit
        title: The rules of the proposal do not fit the token of the space
        status: 409
        detail: Explains what is wrong with this request.
        code: token-rules-unfit
        traceId: 0af7651916cd43dd8448eb211c80319c
    TokenSpace:
      value:
        type: urn:rechain-dao:problem:token-space
        title: This is not possible in a space whose weights come from a token
        status: 409
        detail: Explains what is wrong with this request.
        code: token-space
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooHeavyForSecret:
      value:
        type: urn:rechain-dao:problem:too-heavy-for-secret
        title: The weights of the space are too large for a secret vote
        status: 409
        detail: Explains what is wrong with this request.
        code: too-heavy-for-secret
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyAmendments:
      value:
        type: urn:rechain-dao:problem:too-many-amendments
        title: You have reached the limit of amendments
        status: 409
        detail: Explains what is wrong with this request.
        code: too-many-amendments
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyProposals:
      value:
        type: urn:rechain-dao:problem:too-many-proposals
        title: The author has reached the space's limit of proposals
        status: 409
        detail: Explains what is wrong with this request.
        code: too-many-proposals
        traceId: 0af7651916cd43dd8448eb211c80319c
    Unauthenticated:
      value:
        type: urn:rechain-dao:problem:unauthenticated
        title: A valid access token is needed
        status: 401
        detail: Explains what is wrong with this request.
        code: unauthenticated
        traceId: 0af7651916cd43dd8448eb211c80319c
    UnsupportedMediaType:
      value:
        type: urn:rechain-dao:problem:unsupported-media-type
        title: The media type of the body is not supported here
        status: 415
        detail: Explains what is wrong with this request.
        code: unsupported-media-type
        traceId: 0af7651916cd43dd8448eb211c80319c
    VoteUndecided:
      value:
        type: urn:rechain-dao:problem:vote-undecided
        title: A vote of the meeting has no result yet
        status: 409
        detail: Explains what is wrong with this request.
        code: vote-undecided
        traceId: 0af7651916cd43dd8448eb211c80319c
    WeightsDoNotFit:
      value:
        type: urn:rechain-dao:problem:weights-do-not-fit
        title: The decimals of the space cannot hold an amount of the draft
        status: 409
        detail: Explains what is wrong with this request.
        code: weights-do-not-fit
        traceId: 0af7651916cd43dd8448eb211c80319c
  parameters:
    AmendmentId:
      name: amendmentId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    CommentId:
      name: commentId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Cursor:
      name: cursor
      in: query
      schema:
        type: string
    Id:
      name: id
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      schema:
        type: string
    IfMatch:
      name: If-Match
      in: header
      schema:
        type: string
    IfNoneMatch:
      name: If-None-Match
      in: header
      schema:
        type: string
    Limit:
      schema:
        type: integer
        default: 20
        maximum: 100
        minimum: 1
      name: limit
      in: query
    SpaceId:
      name: spaceId
      in: query
      schema:
        $ref: "#/components/schemas/UUID"
    UserId:
      name: userId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
tags:
- name: comments
- name: meetings
- name: proposals
paths:
  /api/v1/meetings:
    post:
      summary: Creates the draft of a meeting
      description: For admins. Only they see it until its notice is sent.
      operationId: createMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingRequest"
        required: true
      responses:
        "201":
          description: The draft
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "token-space: a token community has no meetings; meeting-full;\
            \ space-closed; space-limit-reached"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                token-space:
                  $ref: "#/components/examples/TokenSpace"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: "Lists meetings, the newest first"
      description: "With spaceId, those of a space; members also get its rehearsals,\
        \ and admins its drafts. With mine=true, those of my spaces that lie ahead\
        \ or are under way."
      operationId: listMeetings
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - name: mine
        in: query
        schema:
          type: boolean
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingPage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
          description: "unauthenticated: sign in to list your own"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}:
    put:
      summary: Replaces the content of a draft meeting
      description: For admins. Its items get new ids. If-Match is optional.
      operationId: replaceMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; meeting-full; space-closed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Deletes a draft meeting or a rehearsal
      description: For admins. The chair and the secretary can delete a rehearsal
        too.
      operationId: discardMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: It was deleted
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/MeetingState"
          description: "meeting-state: the notice is sent; call the meeting off instead"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: Shows a meeting with its agenda
      description: "Send the version that the meeting's stream has named, to get no\
        \ older one."
      operationId: getMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - name: version
        in: query
        schema:
          type: integer
          format: int32
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "304":
          description: The meeting with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/amendments:
    post:
      summary: Proposes a new text for an item
      description: "For members, from the notice until the item is put to the vote.\
        \ It becomes the item's last amendment."
      operationId: proposeAmendment
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AmendmentRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: forbidden; muted
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                muted:
                  $ref: "#/components/examples/Muted"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; text-changed; item-voted; too-many-amendments;
            meeting-full; space-closed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                text-changed:
                  $ref: "#/components/examples/TextChanged"
                item-voted:
                  $ref: "#/components/examples/ItemVoted"
                too-many-amendments:
                  $ref: "#/components/examples/TooManyAmendments"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/amendments/{amendmentId}:
    delete:
      summary: "Withdraws an amendment, and erases its text"
      description: "For its mover, the chair and the secretary."
      operationId: withdrawAmendment
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/AmendmentId"
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; amendment-decided
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                amendment-decided:
                  $ref: "#/components/examples/AmendmentDecided"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Rewords an amendment
      description: "For its mover, the chair and the secretary. The chair must admit\
        \ it anew."
      operationId: rewordAmendment
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/AmendmentId"
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AmendmentRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: forbidden; muted
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                muted:
                  $ref: "#/components/examples/Muted"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; text-changed; amendment-decided; meeting-full;
            space-closed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                text-changed:
                  $ref: "#/components/examples/TextChanged"
                amendment-decided:
                  $ref: "#/components/examples/AmendmentDecided"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/amendments/{amendmentId}/decision:
    post:
      summary: "Admits, refuses or adopts an amendment"
      description: "For the chair. After an adoption, the item's other open amendments\
        \ must be reworded or refused."
      operationId: decideAmendment
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/AmendmentId"
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AmendmentDecisionRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; text-changed; amendment-decided; vote-undecided
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                text-changed:
                  $ref: "#/components/examples/TextChanged"
                amendment-decided:
                  $ref: "#/components/examples/AmendmentDecided"
                vote-undecided:
                  $ref: "#/components/examples/VoteUndecided"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/calendar:
    get:
      summary: The calendar entry of a meeting
      description: An iCalendar object with the same UID as in the calendar of the
        space.
      operationId: getMeetingCalendar
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The entry
          content:
            text/calendar:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/cancel:
    post:
      summary: Calls a meeting off
      description: "For the chair and admins, until a vote has decided something.\
        \ A postal meeting can be called off until its end, which cancels its votes."
      operationId: cancelMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CancelRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; item-voted
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                item-voted:
                  $ref: "#/components/examples/ItemVoted"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/copies:
    post:
      summary: "Copies a meeting, also as a second meeting or a rehearsal"
      description: "For admins. The copy is a draft with a later date. A rehearsal\
        \ begins at once, and the chair and the secretary can make one too."
      operationId: copyMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingCopyRequest"
        required: true
      responses:
        "201":
          description: The copy
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: item-voted; vote-undecided; default-rules-unfit; weights-do-not-fit;
            too-heavy-for-secret; space-closed; space-limit-reached; schedule-passed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                item-voted:
                  $ref: "#/components/examples/ItemVoted"
                vote-undecided:
                  $ref: "#/components/examples/VoteUndecided"
                default-rules-unfit:
                  $ref: "#/components/examples/DefaultRulesUnfit"
                weights-do-not-fit:
                  $ref: "#/components/examples/WeightsDoNotFit"
                too-heavy-for-secret:
                  $ref: "#/components/examples/TooHeavyForSecret"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                schedule-passed:
                  $ref: "#/components/examples/SchedulePassed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/corrections:
    post:
      summary: "Corrects the notice of a meeting, or postpones it"
      description: "For the chair and admins, until a vote has decided something.\
        \ All members get a mail, and the public log records it. A postal meeting\
        \ keeps its times, rules and items. If-Match is optional."
      operationId: correctNotice
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CorrectionRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; meeting-full; item-voted; vote-undecided; amendment-undecided;
            default-rules-unfit; weights-do-not-fit; too-heavy-for-secret; space-closed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                item-voted:
                  $ref: "#/components/examples/ItemVoted"
                vote-undecided:
                  $ref: "#/components/examples/VoteUndecided"
                amendment-undecided:
                  $ref: "#/components/examples/AmendmentUndecided"
                default-rules-unfit:
                  $ref: "#/components/examples/DefaultRulesUnfit"
                weights-do-not-fit:
                  $ref: "#/components/examples/WeightsDoNotFit"
                too-heavy-for-secret:
                  $ref: "#/components/examples/TooHeavyForSecret"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/items:
    post:
      summary: Adds an item that is not in the notice
      description: For the chair and the secretary. It becomes the last item. A postal
        meeting takes none.
      operationId: addMeetingItem
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingItemRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; meeting-full; default-rules-unfit; weights-do-not-fit;
            too-heavy-for-secret; space-closed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                default-rules-unfit:
                  $ref: "#/components/examples/DefaultRulesUnfit"
                weights-do-not-fit:
                  $ref: "#/components/examples/WeightsDoNotFit"
                too-heavy-for-secret:
                  $ref: "#/components/examples/TooHeavyForSecret"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/notes:
    patch:
      summary: Writes notes and declarations for the minutes
      description: "For the chair and the secretary, until the minutes are finished.\
        \ All who see the meeting can read them. Send `replaces` or If-Match, so that\
        \ you overwrite no text that you have not read."
      operationId: writeMeetingNotes
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingNotesRequest"
          application/merge-patch+json:
            schema:
              $ref: "#/components/schemas/MeetingNotesRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; space-closed; text-changed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                text-changed:
                  $ref: "#/components/examples/TextChanged"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/notice:
    post:
      summary: Sends the notice of a meeting
      description: For admins. It completes the rules of all items and locks the agenda.
        A postal meeting publishes all its votes. If-Match is optional.
      operationId: sendNotice
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      - $ref: "#/components/parameters/IfMatch"
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: an officer is no longer a member"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: meeting-state; schedule-passed; default-rules-unfit; weights-do-not-fit;
            too-heavy-for-secret; space-closed; space-limit-reached
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                schedule-passed:
                  $ref: "#/components/examples/SchedulePassed"
                default-rules-unfit:
                  $ref: "#/components/examples/DefaultRulesUnfit"
                weights-do-not-fit:
                  $ref: "#/components/examples/WeightsDoNotFit"
                too-heavy-for-secret:
                  $ref: "#/components/examples/TooHeavyForSecret"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/officers:
    put:
      summary: Replaces the officers of a meeting
      description: "For the chair and admins, from the notice until the minutes are\
        \ finished. The public log records it. If-Match is optional."
      operationId: appointOfficers
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingOfficersRequest"
        required: true
      responses:
        "200":
          description: The meeting
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Meeting"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/MeetingState"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals:
    post:
      summary: Creates a draft that only its author can see
      operationId: createDraft
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftRequest"
        required: true
      responses:
        "201":
          description: The draft
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: errors lists every broken rule"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a member, or not in a role that may propose"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "409":
          $ref: "#/components/responses/SpaceClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: Lists and searches proposals
      description: "Without spaceId, it lists the proposals of public spaces. Authors\
        \ list their drafts with authorId=me or state=DRAFT. Later pages keep the\
        \ order of the first one, even if the end of a vote moves."
      operationId: listProposals
      tags:
      - proposals
      parameters:
      - description: "A user's id, or me."
        name: authorId
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/Cursor"
      - name: label
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/Limit"
      - description: "Finds proposals with all these words in title or body. The beginning\
          \ of a word is enough. In Chinese, Japanese, Korean and Thai, any part of\
          \ a sentence is enough."
        name: q
        in: query
        schema:
          type: string
      - description: "current needs spaceId. It lists open votes by their end, then\
          \ upcoming ones, then the others from the latest end. A vote that opens\
          \ or closes between two pages can be missed or repeated."
        schema:
          enum:
          - newest
          - oldest
          - endsAt
          - -endsAt
          - current
          default: newest
        name: sort
        in: query
      - schema:
          type: string
          format: uuid
        name: spaceId
        in: query
      - description: One of the six states that people see. Only basic and optimistic
          votes are ACCEPTED or REJECTED.
        schema:
          $ref: "#/components/schemas/ProposalStage"
        name: stage
        in: query
      - schema:
          $ref: "#/components/schemas/ProposalState"
        name: state
        in: query
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProposalPage"
        "304":
          description: The page with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: a query parameter is invalid"
        "401":
          $ref: "#/components/responses/Unauthenticated"
          description: "unauthenticated: sign in to list your own drafts"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you may not see it"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/calendar:
    get:
      summary: The votes of a space as a calendar to subscribe to
      description: "An iCalendar feed (RFC 5545) with coming votes and those of the\
        \ last 90 days, at most 1,000. Calendar apps can read the feed of a private\
        \ space only at a secret address."
      operationId: calendar
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The calendar
          content:
            text/calendar:
              schema:
                type: string
        "304":
          description: The calendar with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/calendar/address:
    post:
      summary: Makes a secret address of the calendar for me
      description: "For members. The address replaces my earlier one for this space,\
        \ and is shown only now."
      operationId: renewCalendarAddress
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: The new address
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CalendarAddress"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a member of the space"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/calendar/{key}:
    get:
      summary: The same calendar at the secret address of a member
      description: It works until the member renews the address or leaves the space.
      operationId: secretCalendar
      tags:
      - proposals
      parameters:
      - name: key
        in: path
        required: true
        schema:
          type: string
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The calendar
          content:
            text/calendar:
              schema:
                type: string
        "304":
          description: The calendar with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the address does not work any more"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/moderation-log:
    get:
      summary: "Lists what moderators of a space did, newest first"
      description: For everyone who sees the space.
      operationId: moderationLog
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - name: limit
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ModerationEntryPage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/muted-members:
    get:
      summary: Lists the members of a space who may not comment now
      description: For moderators.
      operationId: mutedMembers
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - name: limit
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MutedMemberPage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/muted-members/{userId}:
    delete:
      summary: Lets a muted member comment again
      description: For moderators.
      operationId: unmuteMember
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/UserId"
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "204":
          description: The member may comment
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: "Mutes a member for a time, with a public reason"
      description: "For moderators, and only for members with a lower role. A muted\
        \ member can still read, report and vote."
      operationId: muteMember
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/UserId"
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MuteRequest"
        required: true
      responses:
        "200":
          description: The muted member
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MutedMember"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space, or the member has\
            \ no lower role"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space or member"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/reports:
    get:
      summary: "Lists the reported comments of a space, the oldest report first"
      description: "For moderators. A report is settled, and leaves the list, when\
        \ the comment is hidden or its reports are dismissed."
      operationId: commentReports
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - name: limit
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CommentReportPage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/webhook-key:
    get:
      summary: Shows the key that the webhooks of a space are signed with
      description: "For admins and owners of the space. Dao-Signature is v1= and the\
        \ HMAC-SHA256, in hex, over Dao-Delivery, a dot, Dao-Timestamp, a dot and\
        \ the body."
      operationId: webhookKey
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: The key
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookKey"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or webhooks are turned off"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}:
    patch:
      summary: Edits a draft with a JSON merge patch
      description: "Fields in the patch replace the old ones, null removes one, and\
        \ the rest stays. Every wording is kept as a version."
      operationId: editDraft
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftPatch"
          application/merge-patch+json:
            schema:
              $ref: "#/components/schemas/DraftPatch"
        required: true
      responses:
        "200":
          description: The draft as it is now
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: errors lists every broken rule"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not its author"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: it is published"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: it has changed since it was read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: If-Match is missing"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Deletes a draft with all its versions
      operationId: discardDraft
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      responses:
        "204":
          description: The draft was deleted
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not its author"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: it is published; cancel it instead"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: it has changed since it was read"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: Shows a proposal
      operationId: getProposal
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The proposal. An edit sends its ETag as If-Match
          headers:
            ETag:
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "304":
          description: The proposal with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: there is no such proposal, or you may not see it"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/actions/{position}/done:
    post:
      summary: Marks a manual action as done
      description: "For admins and owners, when the actions before it are done."
      operationId: noteActionDone
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - name: position
        in: path
        required: true
        schema:
          type: integer
          format: int32
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NoteRequest"
        required: true
      responses:
        "202":
          description: "The action is marked as done, and the next ones are carried\
            \ out"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Execution"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: state-conflict; execution-under-way; action-not-open
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                execution-under-way:
                  $ref: "#/components/examples/ExecutionUnderWay"
                action-not-open:
                  $ref: "#/components/examples/ActionNotOpen"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/cancel:
    post:
      summary: Cancels a published proposal
      description: "The author may do this until voting begins. Moderators, admins\
        \ and owners may do it until the vote is decided, and guardians until the\
        \ actions are carried out."
      operationId: cancelProposal
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CancelRequest"
        required: true
      responses:
        "200":
          description: The canceled proposal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict; execution-under-way: try again"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                execution-under-way:
                  $ref: "#/components/examples/ExecutionUnderWay"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/comments:
    get:
      summary: "Lists the comments, oldest first. Those that were taken down have\
        \ no text"
      operationId: listComments
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CommentPage"
        "304":
          description: The page with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
    post:
      summary: Comments on a published proposal
      operationId: addComment
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CommentRequest"
        required: true
      responses:
        "201":
          description: The comment
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Comment"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "forbidden: not a member of the space; muted, with mutedUntil"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                muted:
                  $ref: "#/components/examples/Muted"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict: the proposal is a draft; discussion-closed;\
            \ space-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                discussion-closed:
                  $ref: "#/components/examples/DiscussionClosed"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/comments/{commentId}:
    delete:
      summary: Takes a comment down
      description: "For the author of the comment and for moderators. The comment\
        \ stays in the list without its text. Moderators can still read a text that\
        \ was hidden, reported, or taken down by a moderator."
      operationId: takeDownComment
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: The text of the comment was removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Replaces the text of my comment
      description: "Earlier texts stay readable. If-Match is the revision of the comment\
        \ in quotes, such as \"1\", or *."
      operationId: editComment
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CommentEditRequest"
        required: true
      responses:
        "200":
          description: The comment with its new text
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Comment"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "forbidden: not its author, or not a member; muted, with mutedUntil"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                muted:
                  $ref: "#/components/examples/Muted"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict: it is hidden or taken down; discussion-closed;\
            \ space-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                discussion-closed:
                  $ref: "#/components/examples/DiscussionClosed"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: it has changed since it was read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: If-Match is missing"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/comments/{commentId}/dismiss-reports:
    post:
      summary: Settles the reports of a comment and leaves it as it is
      description: For moderators.
      operationId: dismissReports
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "204":
          description: The comment has no open reports
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/comments/{commentId}/hide:
    post:
      summary: "Hides a comment, with a public reason"
      description: "For moderators. The comment stays in the list without its text,\
        \ which its author and moderators can still read."
      operationId: hideComment
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "204":
          description: The comment is hidden
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/comments/{commentId}/report:
    post:
      summary: Reports a comment to the moderators of the space
      description: "For members, once for each comment. Moderators see who reported\
        \ it."
      operationId: reportComment
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "204":
          description: The moderators can see the report
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a member of the space"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/comments/{commentId}/revisions:
    get:
      summary: "All texts that a comment has had, the first one first"
      description: "For everyone who sees the comment. If it is hidden, for its author\
        \ and moderators; if it was taken down, for moderators."
      operationId: commentRevisions
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The texts
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CommentHistory"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only moderators can read it"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/comments/{commentId}/show:
    post:
      summary: Shows a hidden comment again
      description: For moderators.
      operationId: showComment
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/CommentId"
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "204":
          description: The comment is shown
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/discussion:
    get:
      summary: "Whether members can comment on the proposal, and if not, why"
      operationId: discussion
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The discussion
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Discussion"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/discussion/close:
    post:
      summary: "Closes the discussion, with a public reason"
      description: "For moderators. Comments stay readable, but cannot be added or\
        \ edited."
      operationId: closeDiscussion
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "204":
          description: The discussion is closed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/discussion/open:
    post:
      summary: "Opens a closed discussion again, with a public reason"
      description: For moderators.
      operationId: openDiscussion
      tags:
      - comments
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "204":
          description: The discussion is open
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: not a moderator of the space"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/DiscussionClosed"
          description: "discussion-closed: it is a vote of a rehearsal"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/execute:
    post:
      summary: Retries all actions that are not done
      description: "For admins and owners, from the eta until the proposal expires."
      operationId: retryExecution
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "202":
          description: The actions will be retried
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Execution"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict, with eta if it is too early, or with predecessorId\
            \ if the actions wait for that proposal; execution-under-way: an action\
            \ is being carried out"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                execution-under-way:
                  $ref: "#/components/examples/ExecutionUnderWay"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/execution:
    get:
      summary: Shows the actions of a proposal with every attempt
      operationId: execution
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The actions and their attempts
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Execution"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/publish:
    post:
      summary: Publishes a draft
      description: "Freezes the wording, the rules, the actions and the settings of\
        \ the space. The electorate is frozen at startsAt. If other members must sign\
        \ first, the proposal is SIGNING until they have. If-Match is optional."
      operationId: publishProposal
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      - $ref: "#/components/parameters/IfMatch"
      responses:
        "200":
          description: The published proposal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "forbidden: not the author, or not in a role that may publish\
            \ (with actions: proposing.actionsRole); proposal-threshold: too little\
            \ own weight"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                proposal-threshold:
                  $ref: "#/components/examples/ProposalThreshold"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict: not a draft; schedule-passed: edit startsAt\
            \ or endsAt; text-unfit: edit the texts in errors; predecessor-unknown;\
            \ default-rules-unfit; too-many-proposals; action-unfit; weights-do-not-fit;\
            \ too-heavy-for-secret; space-closed; space-limit-reached; token-not-ready:\
            \ the holders are still being found, or cannot be listed; token-rules-unfit:\
            \ edit the rules in errors"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                schedule-passed:
                  $ref: "#/components/examples/SchedulePassed"
                text-unfit:
                  $ref: "#/components/examples/TextUnfit"
                predecessor-unknown:
                  $ref: "#/components/examples/PredecessorUnknown"
                default-rules-unfit:
                  $ref: "#/components/examples/DefaultRulesUnfit"
                too-many-proposals:
                  $ref: "#/components/examples/TooManyProposals"
                action-unfit:
                  $ref: "#/components/examples/ActionUnfit"
                weights-do-not-fit:
                  $ref: "#/components/examples/WeightsDoNotFit"
                too-heavy-for-secret:
                  $ref: "#/components/examples/TooHeavyForSecret"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                token-not-ready:
                  $ref: "#/components/examples/TokenNotReady"
                token-rules-unfit:
                  $ref: "#/components/examples/TokenRulesUnfit"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: the draft has changed since it was read"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/rules:
    get:
      summary: Shows the rules as the exact bytes that are hashed
      description: "Canonical JSON (RFC 8785). For a draft, these are the rules that\
        \ publishing it now would freeze."
      operationId: getRules
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The canonical rules
          headers:
            Rules-Hash:
              description: "SHA-256 of the body, in hexadecimal"
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RulesResponse"
        "304":
          description: The rules with that ETag are still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/sign:
    delete:
      summary: "Removes the caller's signature, as long as more are needed"
      operationId: unsignProposal
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The proposal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/StateConflict"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: "Lists who signed a proposal, the first signature first"
      operationId: signatures
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The signatures
          content:
            application/json:
              schema:
                type: array
                items:
                  $ref: "#/components/schemas/Signature"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
    post:
      summary: "Signs a proposal, which it may need before the vote"
      description: "For members other than the author, in a role that the space accepts.\
        \ Signing again changes nothing. The last signature that is needed publishes\
        \ the proposal for the vote."
      operationId: signProposal
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The proposal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: forbidden; own-proposal
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                own-proposal:
                  $ref: "#/components/examples/OwnProposal"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict; schedule-passed: too little time is left for\
            \ the vote; space-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                schedule-passed:
                  $ref: "#/components/examples/SchedulePassed"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/versions:
    get:
      summary: "Lists the wordings of a proposal, newest first"
      description: The author sees all of them. Others see those that were public.
      operationId: listVersions
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProposalVersionPage"
        "304":
          description: The page with that ETag is still current
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/veto:
    post:
      summary: Vetoes the actions of a proposal that has succeeded
      description: "Possible in CHALLENGE and QUEUED, for the roles in the space's\
        \ settings (timelock.vetoRoles) when the proposal was published. By default\
        \ these are guardians."
      operationId: vetoProposal
      tags:
      - proposals
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CancelRequest"
        required: true
      responses:
        "200":
          description: The vetoed proposal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Proposal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "state-conflict; execution-under-way: try again"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                execution-under-way:
                  $ref: "#/components/examples/ExecutionUnderWay"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
info:
  title: "REChain DAO: proposals"
  version: "1"
  description: "Drafts and versions, lifecycle, lists and search, comments. A query\
    \ parameter that a route does not know, and a filter without a value, are refused\
    \ with 400."
