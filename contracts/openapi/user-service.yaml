# Generated from the service's code; contracts/README.md says how. Do not edit.
---
openapi: 3.1.0
components:
  schemas:
    Account:
      type: object
      required:
      - id
      - handle
      - displayName
      - email
      - emailVerifiedAt
      - locale
      - timeZone
      - avatar
      - status
      - createdAt
      - updatedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        email:
          type: string
          examples:
          - ada@example.org
        emailVerifiedAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        locale:
          type:
          - string
          - "null"
          examples:
          - en-GB
        timeZone:
          type:
          - string
          - "null"
          examples:
          - Europe/London
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of my picture, which is at /images/{key}"
        status:
          $ref: "#/components/schemas/AccountStatusResponse"
        createdAt:
          $ref: "#/components/schemas/Instant"
        updatedAt:
          $ref: "#/components/schemas/Instant"
        wallet:
          $ref: "#/components/schemas/Wallet"
        notificationEmail:
          type: string
          examples:
          - ada@example.org
          description: Where a wallet's account gets mails. Its email is a placeholder
        statement:
          type: string
          description: My statement as a delegate
    AccountStatus:
      type: string
      enum:
      - ACTIVE
      - SUSPENDED
      - DELETED
    AddPasskeyRequest:
      type: object
      required:
      - name
      - credential
      properties:
        name:
          type: string
          minLength: 1
          examples:
          - My phone
          maxLength: 100
        credential:
          $ref: "#/components/schemas/RegistrationResponseJSON"
    AddressCorrectionRequest:
      type: object
      required:
      - email
      properties:
        email:
          type: string
          examples:
          - ada@example.org
    AddresslessDetails:
      type: object
      required:
      - name
      properties:
        name:
          type: string
          examples:
          - Eva Lind
          maxLength: 100
        sharedAddress:
          type:
          - string
          - "null"
          description: The address of a member or invitee; null for a person who gets
            letters
        ownAddress:
          type: boolean
          readOnly: true
          description: "Whether that address is the member's own, so that its reader\
            \ can take the membership over"
    AddresslessMemberRequest:
      type: object
      required:
      - name
      properties:
        name:
          type: string
          examples:
          - Finn Berg
          maxLength: 100
        weight:
          type: string
          examples:
          - "1"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "By default the space gives it. With 0, the person can only\
            \ hold proxies"
        sharedAddress:
          type: string
          description: "The address of a member or invitee, to which this person's\
            \ mails go too"
        locale:
          type: string
          examples:
          - de
          description: "The language of mails and letters, as a BCP 47 tag"
    AdmitRequest:
      type: object
      description: "For the usual role and weight, send {}."
      properties:
        role:
          $ref: "#/components/schemas/Role"
          type: string
          examples:
          - MEMBER
          default: MEMBER
        weight:
          type: string
          examples:
          - "1"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "By default 1; 0 in a space with joinWithoutWeight, and for\
            \ a person who had 0 before or was removed"
    AskRequest:
      type: object
      description: "Without a message, send {}."
      properties:
        message:
          type: string
          examples:
          - I live on the third floor.
          maxLength: 1000
          description: A few words for those who decide
    AuditEntry:
      type: object
      required:
      - id
      - kind
      - actorId
      - userId
      - spaceId
      - reason
      - details
      - recordedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        kind:
          $ref: "#/components/schemas/AuditKindResponse"
        actorId:
          description: "Who did it: an operator, or for ROLE_CHANGED a person or proposal\
            \ of the space. null for an internal request"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        userId:
          description: The account that it is about
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        spaceId:
          description: The space that it is about
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        reason:
          type:
          - string
          - "null"
          examples:
          - Sells watches.
        details:
          type: object
          additionalProperties:
            type: string
          description: "What was changed, such as the role before and after"
        recordedAt:
          $ref: "#/components/schemas/Instant"
    AuditKind:
      type: string
      enum:
      - OPERATOR_APPOINTED
      - OPERATOR_DISMISSED
      - ACCOUNT_SUSPENDED
      - ACCOUNT_RESTORED
      - SPACE_CLOSED
      - SPACE_REOPENED
      - LIMITS_CHANGED
      - LISTING_CHANGED
      - ROLE_CHANGED
    AuthenticationResponseJSON:
      type: object
      required:
      - id
      - response
      properties:
        id:
          type: string
          description: Base64url
        response:
          $ref: "#/components/schemas/AuthenticatorAssertionResponseJSON"
    AuthenticatorAssertionResponseJSON:
      type: object
      required:
      - clientDataJSON
      - authenticatorData
      - signature
      properties:
        clientDataJSON:
          type: string
          description: Base64url
        authenticatorData:
          type: string
          description: Base64url
        signature:
          type: string
          description: Base64url
        userHandle:
          type: string
          description: Base64url
    AuthenticatorAttestationResponseJSON:
      type: object
      required:
      - clientDataJSON
      - attestationObject
      properties:
        clientDataJSON:
          type: string
          description: Base64url
        attestationObject:
          type: string
          description: Base64url
        transports:
          type: array
          maxItems: 8
          items:
            type: string
            pattern: "[a-z0-9-]{1,24}"
    BallotAccess:
      type: object
      required:
      - accessToken
      - tokenType
      - expiresIn
      - voter
      - space
      - resultOnly
      properties:
        accessToken:
          type: string
          description: "Reads this proposal and casts a ballot on it, and nothing\
            \ else"
        tokenType:
          type: string
          examples:
          - Bearer
        expiresIn:
          type: integer
          format: int64
          examples:
          - 600
          description: Seconds
        voter:
          $ref: "#/components/schemas/LinkVoter"
        space:
          $ref: "#/components/schemas/LinkSpace"
        resultOnly:
          type: boolean
          description: "The vote is over: the token reads only the proposal and its\
            \ result"
    BallotLinkRequest:
      type: object
      required:
      - proposalId
      - token
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        token:
          type: string
          examples:
          - the-token-from-the-mail
          maxLength: 100
          description: "What follows the # in the link"
        orResult:
          type: boolean
          description: "For 90 days after the vote, gives a token for its result instead\
            \ of 410"
    Ban:
      type: object
      required:
      - userId
      - handle
      - displayName
      - avatar
      - reason
      - bannedBy
      - bannedAt
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - charles
        displayName:
          type: string
          examples:
          - Charles Babbage
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of their picture, which is at /images/{key}"
        reason:
          type: string
          examples:
          - "Insulted others, three times."
        bannedBy:
          $ref: "#/components/schemas/UUID"
        bannedAt:
          $ref: "#/components/schemas/Instant"
    BanRequest:
      type: object
      required:
      - userId
      - reason
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        reason:
          type: string
          minLength: 1
          examples:
          - "Insulted others, three times."
          maxLength: 500
          description: Why. The person is told.
    BegunSignIn:
      type: object
      required:
      - url
      properties:
        url:
          type: string
          examples:
          - https://login.example.org/authorize?response_type=code
          description: Open it in the same browser
    Chain:
      type: object
      required:
      - id
      - name
      - leadSeconds
      properties:
        id:
          type: integer
          format: int64
          examples:
          - 1
        name:
          type: string
          examples:
          - Ethereum
        leadSeconds:
          type: integer
          format: int64
          examples:
          - 1800
          description: How long before the start of a vote balances are read
    ChainList:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Chain"
    ChainState:
      type: object
      required:
      - id
      - name
      - latestBlockAt
      properties:
        id:
          type: integer
          format: int64
          examples:
          - 1
        name:
          type: string
          examples:
          - Ethereum
        latestBlockAt:
          description: The time of the newest block; null if no node answers
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
    ChangeAddressRequest:
      type: object
      required:
      - email
      - currentPassword
      properties:
        email:
          type: string
          examples:
          - babbage@example.org
          maxLength: 254
        currentPassword:
          type: string
          minLength: 1
          examples:
          - tea with the difference engine
          maxLength: 256
    ChangeEntry:
      type: object
      required:
      - id
      - kind
      - changedAt
      - changedBy
      - proposalId
      - userId
      - before
      - after
      - weightDecimals
      - weightUnit
      - rules
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        kind:
          $ref: "#/components/schemas/ChangeKindResponse"
        changedAt:
          $ref: "#/components/schemas/Instant"
        changedBy:
          description: "Who changed it, unless a proposal did"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        proposalId:
          description: The proposal that changed it
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        userId:
          description: Whose weight or role it is
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        before:
          type:
          - string
          - "null"
          examples:
          - "1250"
          description: "A weight, a role, a version of the settings, a visibility,\
            \ a way to join, or the id of an invitation whose address was corrected.\
            \ Null if the person joined by this change"
        after:
          type: string
          examples:
          - "5"
          description: "For ADDRESSLESS: ADDED, FROM_INVITATION, RENAMED, READDRESSED,\
            \ ERASED, INVITED, TAKEN_OVER or MOVED. For LETTER_CODE: PRINTED or REPRINTED"
        weightDecimals:
          type: integer
          format: int32
          description: The decimals that weights had then
        weightUnit:
          type:
          - string
          - "null"
        rules:
          description: "For RULES: the settings of both versions"
          anyOf:
          - $ref: "#/components/schemas/ChangedRules"
            type: object
          - type: "null"
    ChangeEntryPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ChangeEntry"
        nextCursor:
          type:
          - string
          - "null"
    ChangeKind:
      type: string
      enum:
      - WEIGHT
      - ROLE
      - RULES
      - VISIBILITY
      - JOINING
      - INVITATION
      - ADDRESSLESS
      - LETTER_CODE
    ChangePasswordRequest:
      type: object
      required:
      - currentPassword
      - newPassword
      properties:
        currentPassword:
          type: string
          minLength: 1
          examples:
          - tea with the difference engine
          maxLength: 256
        newPassword:
          type: string
          minLength: 15
          examples:
          - notes upon the memoir by Menabrea
          maxLength: 128
    ChangedRules:
      type: object
      required:
      - before
      - after
      properties:
        before:
          $ref: "#/components/schemas/SpaceSettings"
        after:
          $ref: "#/components/schemas/SpaceSettings"
    CodeSignInRequest:
      type: object
      required:
      - email
      - code
      properties:
        email:
          type: string
          examples:
          - ada@example.org
          maxLength: 254
        code:
          type: string
          examples:
          - 1234 5678
          maxLength: 32
          description: Eight digits; other characters are ignored
    ColumnMeaning:
      type: string
      x-extensible-enum:
      - USER_ID
      - EMAIL
      - HANDLE
      - WEIGHT
      - ROLE
      - NAME
      - FIRST_NAME
      - LAST_NAME
      - LANGUAGE
      - MESSAGE
      - IGNORED
      - MEMBER_NUMBER
      - STREET
      - HOUSE_NUMBER
      - POSTCODE
      - TOWN
      - COUNTRY
    ConfirmPasswordRequest:
      type: object
      required:
      - currentPassword
      properties:
        currentPassword:
          type: string
          minLength: 1
          examples:
          - tea with the difference engine
          maxLength: 256
    CreateSpaceRequest:
      type: object
      required:
      - slug
      - name
      properties:
        slug:
          type: string
          minLength: 3
          examples:
          - analytical-engines
          maxLength: 48
        name:
          type: string
          minLength: 1
          examples:
          - Friends of Analytical Engines
          maxLength: 100
        about:
          type: string
          examples:
          - We decide what to weave next.
          maxLength: 2000
        visibility:
          $ref: "#/components/schemas/Visibility"
          type: string
          examples:
          - PUBLIC
          default: PUBLIC
        joining:
          $ref: "#/components/schemas/Joining"
          type: string
          examples:
          - REQUEST
          description: "Who may join. By default the template decides, or everyone\
            \ may."
        joinWithoutWeight:
          type: boolean
          description: "true gives new members weight 0 instead of 1, unless an admin\
            \ or their invitation names a weight. By default false, with every template."
        template:
          $ref: "#/components/schemas/SpaceTemplate"
          type: string
          examples:
          - ASSOCIATION
          description: "Chooses the first settings, as /api/v1/space-templates explains."
        timeZone:
          type: string
          examples:
          - Europe/Zurich
          description: The time zone of the votes. Only used with a template; by default
            it is that of my profile.
        countRepresented:
          type: boolean
          description: "true lets the template's quorum of members count those who\
            \ are present or represented, if the template has delegation. By default\
            \ false."
        weightDecimals:
          type: integer
          format: int32
          examples:
          - 2
          description: How many decimals weights have. By default 0.
          maximum: 18
          minimum: 0
        weightUnit:
          type: string
          examples:
          - shares
          maxLength: 20
          description: What weights are called.
        token:
          $ref: "#/components/schemas/NewSpaceToken"
          type: object
          description: "Takes the weights from a token. Such a space is public and\
            \ open, and has the template TOKEN_COMMUNITY."
    CreateTokenRequest:
      type: object
      required:
      - name
      - scope
      - expiresInDays
      - currentPassword
      properties:
        name:
          type: string
          minLength: 1
          examples:
          - Monthly report
          maxLength: 100
        scope:
          $ref: "#/components/schemas/TokenScope"
          type: string
          description: "READ: what you can read. VOTE: also vote. MANAGE: also everything\
            \ else, but not your password, address and tokens, and nothing as an operator\
            \ of the platform"
        expiresInDays:
          type: integer
          format: int32
          examples:
          - 90
          maximum: 366
          minimum: 1
        currentPassword:
          type: string
          minLength: 1
          examples:
          - tea with the difference engine
          maxLength: 256
    DecimalMark:
      type: string
      enum:
      - POINT
      - COMMA
    Delegate:
      type: object
      required:
      - userId
      - delegators
      - received
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        delegators:
          type: integer
          format: int64
          description: How many members delegate to this one
        received:
          type: string
          examples:
          - "250"
          description: "The weight that they delegate directly: without weight that\
            \ is passed on, and before the limit of a proposal"
        address:
          type: string
          description: "Only in a token space, for delegates and listed holders"
        weight:
          type: string
          examples:
          - "300"
          description: Own and received weight; only in a token space
        statement:
          type: string
          description: "The delegate's own words; only in a token space, and not in\
            \ lists"
    DelegateList:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Delegate"
    DelegatedPower:
      type: object
      required:
      - received
      - retained
      - givenTo
      - receivedFrom
      properties:
        received:
          type: string
          examples:
          - "40"
          description: "From others, as long as they do not vote themselves"
        retained:
          type: string
          examples:
          - "10"
          description: The part of the own weight that is not delegated
        givenTo:
          type: array
          items:
            $ref: "#/components/schemas/DelegatedPowerEdge"
        receivedFrom:
          type: array
          items:
            $ref: "#/components/schemas/DelegatedPowerEdge"
          description: "The largest delegations, at most 500"
        receivedZeroBecause:
          $ref: "#/components/schemas/NothingReceived"
          type: string
          description: Why nothing is received
    DelegatedPowerEdge:
      type: object
      required:
      - userId
      - scope
      - basisPoints
      - amount
      - since
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "The delegate, or in receivedFrom the delegator"
        scope:
          $ref: "#/components/schemas/DelegationScope"
        basisPoints:
          type: integer
          format: int32
        amount:
          type: string
          examples:
          - "40"
        since:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          $ref: "#/components/schemas/Instant"
        zeroBecause:
          $ref: "#/components/schemas/NoAmount"
          type: string
          description: Why the amount is 0
    DelegationPart:
      type: object
      required:
      - delegateId
      - basisPoints
      - amount
      properties:
        delegateId:
          $ref: "#/components/schemas/UUID"
        basisPoints:
          type: integer
          format: int32
          examples:
          - 5000
          description: Hundredths of a percent
        amount:
          type: string
          examples:
          - "125"
          description: How much of my current weight this delegate gets if these delegations
            count. Weights are whole numbers. Units that are left over by rounding
            go to the largest remainders
    DelegationScope:
      type: object
      required:
      - kind
      description: "The narrowest wins: PROPOSAL, TOPIC, SPACE."
      properties:
        kind:
          $ref: "#/components/schemas/DelegationScopeKind"
          type: string
          examples:
          - TOPIC
        topic:
          type: string
          examples:
          - treasury
          description: A label of proposals; with TOPIC
        proposalId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: With PROPOSAL
    DelegationScopeKind:
      type: string
      enum:
      - SPACE
      - TOPIC
      - PROPOSAL
    DelegationSet:
      type: object
      required:
      - scope
      - delegates
      - since
      properties:
        scope:
          $ref: "#/components/schemas/DelegationScope"
        delegates:
          type: array
          items:
            $ref: "#/components/schemas/DelegationPart"
        since:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          $ref: "#/components/schemas/Instant"
    DelegationShare:
      type: object
      required:
      - delegateId
      - basisPoints
      properties:
        delegateId:
          $ref: "#/components/schemas/UUID"
        basisPoints:
          type: integer
          format: int32
          examples:
          - 5000
          description: Hundredths of a percent
          maximum: 10000
          minimum: 1
    Delegations:
      type: object
      required:
      - spaceId
      - delegatorId
      - items
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        delegatorId:
          $ref: "#/components/schemas/UUID"
        items:
          type: array
          items:
            $ref: "#/components/schemas/DelegationSet"
    DeskAdmissionRequest:
      type: object
      required:
      - invitationId
      properties:
        invitationId:
          $ref: "#/components/schemas/UUID"
        name:
          type: string
          examples:
          - Finn Berg
          maxLength: 100
          description: Needed and used only if the invitation has none
    ElectorateSize:
      type: object
      required:
      - members
      - voters
      - invitees
      - inviteesWithWeight
      - weightsDiffer
      properties:
        members:
          type: integer
          format: int64
          examples:
          - 2
        voters:
          type: integer
          format: int64
          examples:
          - 1
          description: "Members whose own weight is above 0; in a token space, the\
            \ listed holders"
        invitees:
          type: integer
          format: int64
          examples:
          - 5
          description: People with an open invitation to their account or address
        inviteesWithWeight:
          type: integer
          format: int64
          examples:
          - 5
          description: "Those of them whom the rule inviteesEligible counts: they\
            \ would get a weight above 0"
        weightsDiffer:
          type: boolean
          description: Whether the weights above 0 are not all the same
    FinishSignInRequest:
      type: object
      required:
      - code
      - state
      properties:
        code:
          type: string
          minLength: 1
          maxLength: 16384
          description: From the address that you came back to
        state:
          type: string
          minLength: 1
          maxLength: 100
          description: From the same address
    FirstPasswordRequest:
      type: object
      required:
      - newPassword
      properties:
        newPassword:
          type: string
          minLength: 15
          examples:
          - notes upon the memoir by Menabrea
          maxLength: 128
    ForgotPasswordRequest:
      type: object
      required:
      - email
      properties:
        email:
          type: string
          examples:
          - charles@example.org
          maxLength: 254
    Identity:
      type: object
      required:
      - id
      - issuer
      - label
      - createdAt
      - lastUsedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        issuer:
          type: string
          examples:
          - https://login.example.org/realms/members
        label:
          type:
          - string
          - "null"
          examples:
          - ada@example.org
          description: What the provider called the person when it was added
        createdAt:
          $ref: "#/components/schemas/Instant"
        lastUsedAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    Instant:
      type: string
      format: date-time
      examples:
      - 2022-03-10T16:15:50Z
    Invitation:
      type: object
      required:
      - id
      - spaceId
      - kind
      - role
      - message
      - state
      - uses
      - invitedBy
      - createdAt
      - sentAt
      - expiresAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        kind:
          $ref: "#/components/schemas/InvitationKind"
        userId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "The invited account, if kind is ACCOUNT"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        email:
          type: string
          examples:
          - ada@example.org
          description: "The invited address, if kind is ADDRESS"
        token:
          type: string
          description: "If kind is LINK: everyone who has it can join on the page\
            \ /invitation-links/{token} of this platform, or with POST /api/v1/invitation-links/{token}"
        role:
          $ref: "#/components/schemas/Role"
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "If it is missing, the space gives the weight"
        message:
          type: string
          examples:
          - We would love to have you.
        state:
          $ref: "#/components/schemas/InvitationStateResponse"
        uses:
          type: integer
          format: int32
          description: "How many people have joined, if kind is LINK"
        invitedBy:
          $ref: "#/components/schemas/UUID"
        createdAt:
          $ref: "#/components/schemas/Instant"
        sentAt:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          $ref: "#/components/schemas/Instant"
        answeredAt:
          $ref: "#/components/schemas/Instant"
        name:
          type: string
          examples:
          - Ada Lovelace
          description: "The name that the inviter gave, if kind is ADDRESS"
        locale:
          type: string
          examples:
          - de
          description: "The language that the inviter chose, if kind is ADDRESS"
        mailProblem:
          $ref: "#/components/schemas/MailProblem"
          type: string
          description: "Why its latest mail was not delivered. Missing if no problem\
            \ is known, or if the invitation is closed"
        endReason:
          $ref: "#/components/schemas/InvitationEndReason"
          type: string
          description: "Why it has ended, if it was neither answered nor taken back"
    InvitationCounts:
      type: object
      required:
      - pending
      - accepted
      - declined
      - expired
      - revoked
      - undelivered
      properties:
        pending:
          type: integer
          format: int32
        accepted:
          type: integer
          format: int32
        declined:
          type: integer
          format: int32
        expired:
          type: integer
          format: int32
        revoked:
          type: integer
          format: int32
        undelivered:
          type: integer
          format: int32
          description: Those of the pending and expired ones that have a mailProblem
    InvitationEndReason:
      type: string
      x-extensible-enum:
      - SENDER_LOST_ROLE
      - REPLACED
      - JOINED_OTHERWISE
      - BANNED
      - MEMBERSHIP_ENDED
      - DECLINED_ANOTHER
    InvitationKind:
      type: string
      x-extensible-enum:
      - ACCOUNT
      - ADDRESS
      - LINK
    InvitationList:
      type: object
      required:
      - invited
      - alreadyInvited
      - alreadyMembers
      - ignoredColumns
      - leftOut
      - doubts
      properties:
        invited:
          type: integer
          format: int32
          examples:
          - 298
          description: New invitations that were sent
        added:
          type: integer
          format: int32
          examples:
          - 4
          description: New members without an address of their own; only with addressless
        updated:
          type: integer
          format: int32
          examples:
          - 2
          description: Members and invitees for whom something has changed; only with
            update
        alreadyInvited:
          type: integer
          format: int32
          examples:
          - 1
          description: Lines whose invitation was pending already
        alreadyMembers:
          type: integer
          format: int32
          examples:
          - 1
          description: Lines that name members
        ignoredColumns:
          type: array
          items:
            type: string
          description: "Columns that were not read. Check them: one of them may be\
            \ a misspelled weight."
        leftOut:
          type: array
          items:
            $ref: "#/components/schemas/LeftOutReason"
          description: The rows for which no invitation was sent
        doubts:
          type: array
          items:
            $ref: "#/components/schemas/ListDoubt"
          description: "What was not certain, and how it was read. The preview tells\
            \ more."
    InvitationListRequest:
      type: object
      required:
      - file
      properties:
        file:
          type: string
          examples:
          - YWRhQGV4YW1wbGUub3Jn
          description: The file in Base64
        role:
          $ref: "#/components/schemas/Role"
          type: string
          examples:
          - MEMBER
          default: MEMBER
        weight:
          type: string
          examples:
          - "1"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: By default the space gives it
        message:
          type: string
          examples:
          - We would love to have you.
          maxLength: 1000
        locale:
          type: string
          examples:
          - de
          description: "The language of the mails, as a BCP 47 tag"
        corrections:
          type: array
          maxItems: 5000
          items:
            $ref: "#/components/schemas/ListCell"
          description: Texts that replace cells of the file
    InvitationState:
      type: string
      enum:
      - PENDING
      - ACCEPTED
      - DECLINED
      - EXPIRED
      - REVOKED
    InviteRequest:
      type: object
      description: "Exactly one of userId, handle, email and openLink says who is\
        \ invited."
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        email:
          type: string
          examples:
          - ada@example.org
        openLink:
          type: boolean
          description: true for a link that everyone can use who has it. It can only
            give the role MEMBER
        role:
          $ref: "#/components/schemas/Role"
          type: string
          examples:
          - MEMBER
          default: MEMBER
        weight:
          type: string
          examples:
          - "1"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: A whole number of up to 38 digits. By default the space gives
            it.
        message:
          type: string
          examples:
          - We would love to have you.
          maxLength: 1000
        validDays:
          type: integer
          format: int32
          examples:
          - 30
          default: 30
          maximum: 90
          minimum: 1
        name:
          type: string
          examples:
          - Ada Lovelace
          maxLength: 100
          description: "Only with email. The mail greets the person by it, and a new\
            \ account gets it"
        locale:
          type: string
          examples:
          - de
          description: "The language of the mail, as a BCP 47 tag; by default mine.\
            \ People with an account get it in their own language"
    JoinRequest:
      type: object
      required:
      - userId
      - handle
      - displayName
      - avatar
      - message
      - askedAt
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of their picture, which is at /images/{key}"
        message:
          type: string
          examples:
          - I live on the third floor.
        askedAt:
          $ref: "#/components/schemas/Instant"
    Joining:
      type: string
      enum:
      - OPEN
      - REQUEST
      - INVITATION
    JsonWebKey:
      type: object
      required:
      - kty
      - kid
      - use
      - alg
      - "n"
      - e
      properties:
        kty:
          type: string
          examples:
          - RSA
        kid:
          type: string
          description: The name of the key in access tokens
        use:
          type: string
          examples:
          - sig
        alg:
          type: string
          examples:
          - RS256
        "n":
          type: string
          description: The modulus
        e:
          type: string
          examples:
          - AQAB
          description: The exponent
    JsonWebKeySet:
      type: object
      required:
      - keys
      properties:
        keys:
          type: array
          items:
            $ref: "#/components/schemas/JsonWebKey"
    LeftOutReason:
      type: object
      required:
      - number
      - rule
      properties:
        number:
          type: integer
          format: int32
        rule:
          type: string
          examples:
          - total
    LeftOutRow:
      type: object
      required:
      - number
      - text
      - rule
      - message
      - invalid
      properties:
        number:
          type: integer
          format: int32
          examples:
          - 17
          description: "Its line, its row in a sheet, or its place among contacts"
        text:
          type: string
          description: The beginning of its cells
        rule:
          type: string
          examples:
          - total
          description: The stable name of the reason
        message:
          type: string
        invalid:
          type: boolean
          description: "Whether it has a mistake. Such a row stops the list, except\
            \ with skipInvalid."
        row:
          $ref: "#/components/schemas/ListRow"
          type: object
          description: For a person whom a single invitation can still invite
        cell:
          $ref: "#/components/schemas/ListCell"
          type: object
          description: "The cell with the mistake, to send back among corrections"
    LetterCode:
      type: object
      required:
      - memberId
      - code
      properties:
        memberId:
          $ref: "#/components/schemas/UUID"
        code:
          type: string
          examples:
          - 7K2M-9QXD-4TBW-H3RC
    LetterCodeCounts:
      type: object
      required:
      - members
      - reprints
      - used
      properties:
        members:
          type: integer
          format: int32
          description: Members who got a code
        reprints:
          type: integer
          format: int32
          description: Codes that have replaced another
        used:
          type: integer
          format: int64
          description: Members whose code was used
    LetterCodeRequest:
      type: object
      required:
      - code
      properties:
        code:
          type: string
          examples:
          - 7K2M-9QXD-4TBW-H3RC
          maxLength: 100
          description: "Case, blanks and hyphens do not matter"
    LetterCodes:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/LetterCode"
    LetterCodesRequest:
      type: object
      required:
      - memberIds
      properties:
        memberIds:
          type: array
          maxItems: 1000
          minItems: 1
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
        reprint:
          type: boolean
          description: "Needed if one of them has a code, which then ends"
    Limits:
      type: object
      required:
      - members
      - openProposals
      - invitationsPerDay
      properties:
        members:
          type: integer
          format: int32
        openProposals:
          type: integer
          format: int32
        invitationsPerDay:
          type: integer
          format: int32
    LimitsRequest:
      type: object
      description: "Where a limit is null or missing, that of the platform holds.\
        \ What a space has beyond a new limit stays."
      properties:
        members:
          type: integer
          format: int32
          examples:
          - 500
          description: How many members it can have
          minimum: 0
        openProposals:
          type: integer
          format: int32
          examples:
          - 20
          description: How many of its proposals can be undecided at the same time
          minimum: 0
        invitationsPerDay:
          type: integer
          format: int32
          examples:
          - 100
          description: How many people it can invite in 24 hours
          minimum: 0
    Link:
      type: object
      required:
      - kind
      - address
      - subjectId
      - expiresAt
      - fields
      - signInFields
      - words
      properties:
        kind:
          $ref: "#/components/schemas/LinkKind"
        address:
          type: string
          examples:
          - ada@example.org
          description: Where the link was sent to
        subjectId:
          description: "What it is about, such as an invitation"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        expiresAt:
          $ref: "#/components/schemas/Instant"
        fields:
          type: array
          items:
            type: string
          description: What has to be sent with the request that uses the link
        signInFields:
          type:
          - array
          - "null"
          items:
            type: string
          description: "What has to be sent to POST /auth/login/link, which uses the\
            \ link and signs in; null if this link signs no one in"
        words:
          type: object
          additionalProperties:
            type: string
          description: "Words for the text of the page, such as handle"
    LinkAnswers:
      type: object
      description: "Send the fields that the link asks for; without any, send {}."
      properties:
        password:
          type: string
          minLength: 15
          examples:
          - notes upon the memoir by Menabrea
          maxLength: 128
          description: A new password
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        locale:
          type: string
          examples:
          - en-GB
          description: "With a new account: the language of mails to you, as a BCP\
            \ 47 tag"
        newAccount:
          type: boolean
          description: Creates a new account even if an unconfirmed one has the invited
            address
    LinkIdentityRequest:
      type: object
      required:
      - code
      - state
      - currentPassword
      properties:
        code:
          type: string
          minLength: 1
          maxLength: 16384
          description: From the address that you came back to
        state:
          type: string
          minLength: 1
          maxLength: 100
          description: From the same address
        currentPassword:
          type: string
          minLength: 1
          examples:
          - seven gulls on a quiet pier
          maxLength: 256
    LinkKind:
      type: string
      x-extensible-enum:
      - CONFIRM_ADDRESS
      - RESET_PASSWORD
      - CHANGE_ADDRESS
      - UNDO_ADDRESS_CHANGE
      - ACCEPT_INVITATION
      - SIGN_IN
      - BALLOT
    LinkSignInRequest:
      type: object
      required:
      - token
      description: "GET /links/{token} names in signInFields what has to be sent beside\
        \ the token."
      properties:
        token:
          type: string
          examples:
          - the-token-from-the-mail
          maxLength: 100
        displayName:
          type: string
          examples:
          - Ada Lovelace
          description: For a new account; by default the name in the invitation
        password:
          type: string
          minLength: 15
          examples:
          - notes upon the memoir by Menabrea
          maxLength: 128
          description: For a new account
        locale:
          type: string
          examples:
          - en-GB
          description: For a new account; by default the language of the invitation
        newAccount:
          type: boolean
          description: Creates a new account even if an unconfirmed one has the invited
            address
    LinkSpace:
      type: object
      required:
      - name
      - visibility
      properties:
        name:
          type: string
          examples:
          - Friends of Analytical Engines
        visibility:
          $ref: "#/components/schemas/Visibility"
    LinkVoter:
      type: object
      required:
      - id
      - displayName
      - locale
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        displayName:
          type: string
          examples:
          - Ada Lovelace
        locale:
          type:
          - string
          - "null"
          examples:
          - en-GB
    ListAnswer:
      type: object
      required:
      - value
      - shows
      properties:
        value:
          type: string
          description: For the parameter
        shows:
          type: string
          description: "What the cell then says, or what else tells the answers apart"
    ListCell:
      type: object
      required:
      - text
      properties:
        row:
          type: integer
          format: int32
          description: As the preview gives it. It is not the number of the line.
        column:
          type: integer
          format: int32
          description: From 1
        text:
          type: string
          maxLength: 2000
    ListChange:
      type: object
      required:
      - field
      - before
      - after
      properties:
        field:
          type: string
          x-extensible-enum:
          - weight
          - role
          - name
          - number
          - postalAddress
        before:
          type: string
        after:
          type: string
    ListColumn:
      type: object
      required:
      - number
      - header
      - meaning
      - example
      - caption
      - hidden
      properties:
        number:
          type: integer
          format: int32
          description: From 1
        header:
          type: string
          description: Empty if it has none
        meaning:
          $ref: "#/components/schemas/ColumnMeaning"
        example:
          type: string
          description: Its first cell
        caption:
          type: string
          description: Its header with the cells above and below that belong to it
        hidden:
          type: boolean
          description: Whether the sheet hides it
    ListDoubt:
      type: object
      required:
      - parameter
      - chosen
      - suggested
      properties:
        parameter:
          type: string
          examples:
          - column
        chosen:
          type: string
          examples:
          - 0:WEIGHT
          description: How the list was read
        suggested:
          type: string
          examples:
          - 3:WEIGHT
          description: The best guess
    ListFormat:
      type: string
      x-extensible-enum:
      - CSV
      - ADDRESSES
      - XLSX
      - ODS
      - VCARD
    ListPreview:
      type: object
      required:
      - format
      - sheets
      - columns
      - questions
      - people
      - rows
      - roles
      - leftOut
      - weightDecimals
      properties:
        format:
          $ref: "#/components/schemas/ListFormat"
        sheet:
          type: string
          description: The sheet that was read
        sheets:
          type: array
          items:
            type: string
          description: All sheets with content
        columns:
          type: array
          items:
            $ref: "#/components/schemas/ListColumn"
        questions:
          type: array
          items:
            $ref: "#/components/schemas/ListQuestion"
          description: "Those without a chosen answer stop the list, and some leave\
            \ the rows unread."
        people:
          type: integer
          format: int32
          description: "How many people would be invited or added, or changed"
        rows:
          type: array
          items:
            $ref: "#/components/schemas/ListRow"
          description: The first of them
        roles:
          type: object
          additionalProperties:
            type: integer
            format: int64
          description: How many of them would get each role
        leftOut:
          type: array
          items:
            $ref: "#/components/schemas/LeftOutRow"
        weightDecimals:
          type: integer
          format: int32
          description: "Those of the space, or more if the list needs them"
        weightSum:
          type: string
          description: "The sum of the weights in the rows that are used, if they\
            \ have any"
        change:
          $ref: "#/components/schemas/ListWeightChange"
        unchangedRows:
          type: array
          items:
            $ref: "#/components/schemas/ListRow"
          description: "For weights: the first rows that change nothing"
    ListQuestion:
      type: object
      required:
      - parameter
      - message
      - cell
      - answers
      properties:
        parameter:
          type: string
          description: The query parameter that answers it. weightDecimals is a field
            of the space.
          x-extensible-enum:
          - sheet
          - encoding
          - column
          - decimalMark
          - confirmRoles
          - weightDecimals
          - group
          - repeated
          - rounded
        message:
          type: string
          description: The question in English
        cell:
          type: string
          description: The cell that raises it; may be empty
        answers:
          type: array
          items:
            $ref: "#/components/schemas/ListAnswer"
        suggested:
          type: string
          description: The value of the answer that is the best guess
        chosen:
          type: string
          description: "The value by which the list was read. Without one, the list\
            \ cannot be sent."
    ListRepeats:
      type: string
      enum:
      - ADD
      - FIRST
      - REFUSE
      - DIFFERENT
    ListRow:
      type: object
      required:
      - number
      - person
      properties:
        number:
          type: integer
          format: int32
        person:
          type: string
          description: "The address, handle or id in the list"
        name:
          type: string
        weight:
          type: string
        role:
          $ref: "#/components/schemas/Role"
        language:
          type: string
        message:
          type: string
        userId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "The member, if the person is one"
        weightBefore:
          type: string
          description: The present one of a member or an invitee
        addressless:
          type: boolean
          description: "True if the person becomes a member without an address of\
            \ their own. Then person is the shared address, or empty"
        details:
          $ref: "#/components/schemas/MemberDetails"
        changes:
          type: array
          items:
            $ref: "#/components/schemas/ListChange"
          description: "For invitations: what changes for a member or an invitee"
    ListWeightChange:
      type: object
      required:
      - unchanged
      - totalBefore
      - totalAfter
      - peopleBefore
      - peopleAfter
      properties:
        unchanged:
          type: integer
          format: int32
          description: Rows with the weight that the member has
        totalBefore:
          type: string
          description: The weight of all members now
        totalAfter:
          type: string
        peopleBefore:
          type: integer
          format: int32
        peopleAfter:
          type: integer
          format: int32
    ListingRequest:
      type: object
      required:
      - placement
      - official
      properties:
        placement:
          $ref: "#/components/schemas/Placement"
        official:
          type: boolean
          examples:
          - false
          description: Whether it is the official space of its token
    LoginRequest:
      type: object
      required:
      - password
      description: Send either email or handle.
      properties:
        email:
          type: string
          examples:
          - ada@example.org
          maxLength: 254
        handle:
          type: string
          maxLength: 32
          description: "Only for an account whose address others hold: it has no address\
            \ to sign in by"
        password:
          type: string
          minLength: 1
          examples:
          - seven gulls on a quiet pier
          maxLength: 128
    MailProblem:
      type: string
      x-extensible-enum:
      - DELAYED
      - REFUSED
      - GIVEN_UP
      - TURNED_OFF
      - NO_ADDRESS
      - UNSUBSCRIBED
    MailSignInOffer:
      type: object
      required:
      - offered
      properties:
        offered:
          type: boolean
    MeetingAccess:
      type: object
      required:
      - accessToken
      - tokenType
      - expiresIn
      - voter
      - spaceId
      - space
      - readOnly
      properties:
        accessToken:
          type: string
          description: "Takes part in this meeting as a member, and does nothing else"
        tokenType:
          type: string
          examples:
          - Bearer
        expiresIn:
          type: integer
          format: int64
          examples:
          - 600
          description: Seconds
        voter:
          $ref: "#/components/schemas/LinkVoter"
        spaceId:
          $ref: "#/components/schemas/UUID"
        space:
          $ref: "#/components/schemas/LinkSpace"
        readOnly:
          type: boolean
          description: "The meeting is over: the token reads only its agenda and results"
    MeetingLink:
      type: object
      required:
      - meetingId
      - token
      properties:
        meetingId:
          $ref: "#/components/schemas/UUID"
        token:
          type: string
          examples:
          - the-token-from-the-mail
          maxLength: 100
          description: "What follows the # in the link"
    Member:
      type: object
      required:
      - userId
      - handle
      - displayName
      - avatar
      - role
      - weight
      - joinedAt
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of their picture, which is at /images/{key}"
        role:
          $ref: "#/components/schemas/Role"
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
        joinedAt:
          $ref: "#/components/schemas/Instant"
        addressless:
          type: boolean
          description: "True for a member without an address of their own, who cannot\
            \ sign in; missing for all others"
    MemberDetails:
      type: object
      properties:
        number:
          type: string
          examples:
          - "0042"
          maxLength: 40
        postalAddress:
          type: string
          examples:
          - |-
            Lindenweg 4
            12345 Neustadt
          maxLength: 300
          description: "Up to 5 lines, without the name"
    NewAuthenticatorApp:
      type: object
      required:
      - secret
      - uri
      properties:
        secret:
          type: string
          examples:
          - JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP
          description: "To type into the app, if it cannot read the QR code"
        uri:
          type: string
          examples:
          - otpauth://totp/dao.example.org:ada?secret=JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP&issuer=dao.example.org&algorithm=SHA1&digits=6&period=30
          description: "To show as a QR code, which the app reads"
    NewPasskey:
      type: object
      required:
      - passkey
      - recoveryCodes
      properties:
        passkey:
          $ref: "#/components/schemas/Passkey"
        recoveryCodes:
          type: array
          items:
            type: string
          description: "Shown once: keep them where you find them without your devices.\
            \ Empty if you still have some"
    NewProgramToken:
      type: object
      required:
      - token
      - details
      properties:
        token:
          type: string
          description: The secret. It is shown only now
        details:
          $ref: "#/components/schemas/ProgramToken"
    NewSpaceToken:
      type: object
      required:
      - chainId
      - contract
      properties:
        chainId:
          type: integer
          format: int64
          examples:
          - 1
        contract:
          type: string
          examples:
          - "0x5fbdb2315678afecb367f032d93f642f64180aa3"
        minimum:
          type: string
          examples:
          - "0"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "The least weight that votes, with the token's weightDecimals"
        excluded:
          type: array
          maxItems: 100
          items:
            type: string
          description: "Addresses without a vote, such as the treasury and pools.\
            \ By default the burn address 0x…dead and the token's own contract"
        delegation:
          $ref: "#/components/schemas/TokenDelegation"
          type: string
          description: By default TOKEN if the contract knows delegation
        proposalThreshold:
          type: string
          examples:
          - "1000"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "The weight that a follower needs to publish, with the token's\
            \ weightDecimals. By default 1"
    NoAmount:
      type: string
      x-extensible-enum:
      - NARROWER_DELEGATION
      - OTHER_SCOPE
      - NO_WEIGHT
      - ROUNDED_DOWN
    NothingReceived:
      type: string
      x-extensible-enum:
      - NO_DELEGATION
      - ALL_AMOUNT_TO_ZERO
    NotificationAddressRequest:
      type: object
      required:
      - email
      properties:
        email:
          type: string
          examples:
          - charles@example.org
          maxLength: 254
    OfferedSpace:
      type: object
      required:
      - id
      - slug
      - name
      - about
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        slug:
          type: string
          examples:
          - analytical-engines
        name:
          type: string
          examples:
          - Friends of Analytical Engines
        about:
          type: string
          examples:
          - We decide what to weave next.
        logo:
          type: string
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: The key of a picture. Only members can see that of a private
            space
    Operator:
      type: object
      required:
      - userId
      - handle
      - displayName
      - byConfiguration
      - appointedBy
      - appointedAt
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        byConfiguration:
          type: boolean
          description: Whether the configuration of the platform names the person.
            Then only a change of the configuration ends the role
        appointedBy:
          description: The operator who has appointed the person
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        appointedAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    Operators:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Operator"
    OwnAddressRequest:
      type: object
      required:
      - email
      properties:
        email:
          type: string
          examples:
          - eva@example.org
    OwnInvitation:
      type: object
      required:
      - id
      - space
      - role
      - message
      - sentAt
      - expiresAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        space:
          $ref: "#/components/schemas/OfferedSpace"
        role:
          $ref: "#/components/schemas/Role"
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: "If it is missing, the space gives the weight"
        message:
          type: string
          examples:
          - We would love to have you.
        invitedBy:
          type: string
          examples:
          - Ada Lovelace
          description: Missing if a proposal decided it
        sentAt:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          $ref: "#/components/schemas/Instant"
    OwnMembership:
      type: object
      required:
      - role
      - weight
      - joinedAt
      properties:
        role:
          $ref: "#/components/schemas/Role"
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
        joinedAt:
          $ref: "#/components/schemas/Instant"
    OwnSpace:
      type: object
      required:
      - space
      - role
      - weight
      - joinedAt
      properties:
        space:
          $ref: "#/components/schemas/Space"
        role:
          $ref: "#/components/schemas/Role"
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
        joinedAt:
          $ref: "#/components/schemas/Instant"
    PageAuditEntry:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AuditEntry"
        nextCursor:
          type:
          - string
          - "null"
    PageBanView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Ban"
        nextCursor:
          type:
          - string
          - "null"
    PageIdentityView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Identity"
        nextCursor:
          type:
          - string
          - "null"
    PageInvitationView:
      type: object
      required:
      - items
      - nextCursor
      - counts
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Invitation"
        nextCursor:
          type:
          - string
          - "null"
        counts:
          $ref: "#/components/schemas/InvitationCounts"
          type: object
          description: "Of all invitations of the space, whatever the page shows"
    PageJoinRequestView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/JoinRequest"
        nextCursor:
          type:
          - string
          - "null"
    PageMemberView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Member"
        nextCursor:
          type:
          - string
          - "null"
    PageOwnInvitationView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/OwnInvitation"
        nextCursor:
          type:
          - string
          - "null"
    PageOwnSpaceView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/OwnSpace"
        nextCursor:
          type:
          - string
          - "null"
    PagePlatformAccount:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PlatformAccount"
        nextCursor:
          type:
          - string
          - "null"
    PagePlatformSpace:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PlatformSpace"
        nextCursor:
          type:
          - string
          - "null"
    PageProgramTokenView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ProgramToken"
        nextCursor:
          type:
          - string
          - "null"
    PageSessionView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Session"
        nextCursor:
          type:
          - string
          - "null"
    PageSpaceView:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Space"
        nextCursor:
          type:
          - string
          - "null"
    Passkey:
      type: object
      required:
      - id
      - name
      - synced
      - createdAt
      - lastUsedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        name:
          type: string
          examples:
          - My phone
        synced:
          type: boolean
          description: "Whether it is also on other devices, or in a backup"
        createdAt:
          $ref: "#/components/schemas/Instant"
        lastUsedAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    PasskeyAlgorithm:
      type: object
      required:
      - type
      - alg
      properties:
        type:
          type: string
          examples:
          - public-key
        alg:
          type: integer
          format: int64
          examples:
          - -7
    PasskeyParty:
      type: object
      required:
      - id
      - name
      properties:
        id:
          type: string
          examples:
          - dao.example.org
        name:
          type: string
          examples:
          - REChain DAO
    PasskeySelection:
      type: object
      required:
      - residentKey
      - requireResidentKey
      - userVerification
      properties:
        residentKey:
          type: string
          examples:
          - required
        requireResidentKey:
          type: boolean
        userVerification:
          type: string
          examples:
          - required
    PasskeyUser:
      type: object
      required:
      - id
      - name
      - displayName
      properties:
        id:
          type: string
          description: Base64url
        name:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
    Passkeys:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Passkey"
    PasswordState:
      type: object
      required:
      - exists
      properties:
        exists:
          type: boolean
    People:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PublicAccount"
    Placement:
      type: string
      enum:
      - BY_SIZE
      - FEATURED
      - ORGANISATION
    PlatformAccount:
      type: object
      required:
      - id
      - handle
      - displayName
      - avatar
      - emailConfirmed
      - status
      - createdAt
      - spaces
      - suspension
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of their picture, which is at /images/{key}"
        emailConfirmed:
          type: boolean
          description: "Whether the person has proved to read the mail of their address.\
            \ If not, it may belong to another person"
        status:
          $ref: "#/components/schemas/AccountStatusResponse"
        createdAt:
          $ref: "#/components/schemas/Instant"
        spaces:
          type: integer
          format: int32
          description: How many spaces the person is a member of
        suspension:
          description: Why the account is suspended
          anyOf:
          - $ref: "#/components/schemas/Suspension"
            type: object
          - type: "null"
        wallet:
          $ref: "#/components/schemas/Wallet"
    PlatformOverview:
      type: object
      required:
      - activeAccounts
      - suspendedAccounts
      - spaces
      - publicSpaces
      - chains
      properties:
        activeAccounts:
          type: integer
          format: int64
        suspendedAccounts:
          type: integer
          format: int64
        spaces:
          type: integer
          format: int64
        publicSpaces:
          type: integer
          format: int64
        chains:
          type: array
          items:
            $ref: "#/components/schemas/ChainState"
    PlatformSpace:
      type: object
      required:
      - id
      - slug
      - name
      - visibility
      - members
      - closed
      - closedReason
      - closedAt
      - createdAt
      - placement
      - official
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        slug:
          type: string
          examples:
          - analytical-engines
        name:
          type: string
          examples:
          - Friends of Analytical Engines
        visibility:
          $ref: "#/components/schemas/Visibility"
        members:
          type: integer
          format: int32
          description: How many members it has
        closed:
          type: boolean
        closedReason:
          type:
          - string
          - "null"
          examples:
          - Sells watches.
        closedAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        createdAt:
          $ref: "#/components/schemas/Instant"
        placement:
          $ref: "#/components/schemas/PlacementResponse"
        official:
          type: boolean
        token:
          $ref: "#/components/schemas/SpaceToken"
    Power:
      type: object
      required:
      - spaceId
      - userId
      - at
      - weight
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        userId:
          $ref: "#/components/schemas/UUID"
        at:
          $ref: "#/components/schemas/Instant"
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
        weightDecimals:
          type: integer
          format: int32
          examples:
          - 2
          description: The decimals that weights had at that time. Missing if they
            had none
        sources:
          type: array
          items:
            $ref: "#/components/schemas/PowerSource"
          description: Where the weight comes from. Only with explain=true
        zeroBecause:
          $ref: "#/components/schemas/ZeroReason"
          type: string
          description: Why the own weight is 0. Only with explain=true
        delegated:
          $ref: "#/components/schemas/DelegatedPower"
          type: object
          description: The weight that is delegated to others and comes from them.
            Only with explain=true
    PowerSource:
      type: object
      required:
      - source
      - weight
      - since
      - setBy
      properties:
        source:
          $ref: "#/components/schemas/WeightSource"
          type: string
          examples:
          - SET
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
        since:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Since when the member has this weight
        setBy:
          $ref: "#/components/schemas/UUID"
          type: string
          description: Who set it
    ProfileChange:
      type: object
      description: Fields that are left out or null stay as they are. Only avatar
        is removed by null.
      properties:
        displayName:
          type: string
          minLength: 1
          examples:
          - Ada Lovelace
          maxLength: 100
        locale:
          type: string
          examples:
          - en-GB
          description: BCP 47 language tag
        timeZone:
          type: string
          examples:
          - Europe/London
          description: IANA time zone
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          pattern: "^[a-z2-7]{32}-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6}$"
          description: The key of a picture that was uploaded without a space. Null
            removes the picture
        statement:
          type: string
          maxLength: 1000
          description: "Public, on my profile as a delegate in token spaces. An empty\
            \ text removes it"
    ProgramAccess:
      type: object
      required:
      - accessToken
      - tokenType
      - expiresIn
      - scope
      properties:
        accessToken:
          type: string
          description: A JSON Web Token (RFC 9068)
        tokenType:
          type: string
          examples:
          - Bearer
        expiresIn:
          type: integer
          format: int64
          examples:
          - 600
          description: Seconds
        scope:
          $ref: "#/components/schemas/TokenScopeResponse"
    ProgramToken:
      type: object
      required:
      - id
      - name
      - scope
      - createdAt
      - expiresAt
      - lastUsedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        name:
          type: string
          examples:
          - Monthly report
        scope:
          $ref: "#/components/schemas/TokenScopeResponse"
        createdAt:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          $ref: "#/components/schemas/Instant"
        lastUsedAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    ProgramTokenRequest:
      type: object
      required:
      - token
      properties:
        token:
          type: string
          minLength: 1
          examples:
          - dao_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
          maxLength: 100
    ProposingSettings:
      type: object
      required:
      - role
      - threshold
      properties:
        role:
          $ref: "#/components/schemas/Role"
          type: string
          description: The lowest role that may publish proposals.
        actionsRole:
          type:
          - string
          - "null"
          description: The lowest role that may publish proposals with actions. By
            default OWNER.
          anyOf:
          - $ref: "#/components/schemas/Role"
          - type: "null"
        threshold:
          type: string
          examples:
          - "100"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: The lowest own weight that an author needs immediately before
            publishing.
        openPerAuthor:
          type:
          - integer
          - "null"
          format: int32
          description: How many undecided proposals an author may have.
          maximum: 10000
          minimum: 1
        perAuthorPerDay:
          type:
          - integer
          - "null"
          format: int32
          description: How many proposals an author may publish in 24 hours.
          maximum: 10000
          minimum: 1
    ProviderOffer:
      type: object
      required:
      - offered
      - name
      - wallets
      properties:
        offered:
          type: boolean
        name:
          type:
          - string
          - "null"
          examples:
          - Example Cooperative
          description: For the label of the button
        wallets:
          type: boolean
          description: "Whether wallets can sign in, on the chains of /chains"
    PublicAccount:
      type: object
      required:
      - id
      - handle
      - displayName
      - avatar
      - status
      - createdAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        handle:
          type: string
          examples:
          - ada
        displayName:
          type: string
          examples:
          - Ada Lovelace
        avatar:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of their picture, which is at /images/{key}"
        status:
          $ref: "#/components/schemas/AccountStatusResponse"
        createdAt:
          $ref: "#/components/schemas/Instant"
        wallet:
          $ref: "#/components/schemas/Wallet"
    PublicKeyCredentialCreationOptionsJSON:
      type: object
      required:
      - rp
      - user
      - challenge
      - pubKeyCredParams
      - timeout
      - excludeCredentials
      - authenticatorSelection
      - attestation
      properties:
        rp:
          $ref: "#/components/schemas/PasskeyParty"
        user:
          $ref: "#/components/schemas/PasskeyUser"
        challenge:
          type: string
          description: Base64url
        pubKeyCredParams:
          type: array
          items:
            $ref: "#/components/schemas/PasskeyAlgorithm"
        timeout:
          type: integer
          format: int64
          examples:
          - 300000
          description: Milliseconds
        excludeCredentials:
          type: array
          items:
            $ref: "#/components/schemas/PublicKeyCredentialDescriptorJSON"
          description: "My passkeys: a device that has one of them refuses another"
        authenticatorSelection:
          $ref: "#/components/schemas/PasskeySelection"
        attestation:
          type: string
          examples:
          - none
    PublicKeyCredentialDescriptorJSON:
      type: object
      required:
      - type
      - id
      - transports
      properties:
        type:
          type: string
          examples:
          - public-key
        id:
          type: string
          description: Base64url
        transports:
          type: array
          items:
            type: string
    PublicKeyCredentialRequestOptionsJSON:
      type: object
      required:
      - challenge
      - timeout
      - rpId
      - allowCredentials
      - userVerification
      properties:
        challenge:
          type: string
          description: Base64url
        timeout:
          type: integer
          format: int64
          examples:
          - 300000
          description: Milliseconds
        rpId:
          type: string
          examples:
          - dao.example.org
        allowCredentials:
          type: array
          items:
            $ref: "#/components/schemas/PublicKeyCredentialDescriptorJSON"
          description: Empty if every passkey for this platform will do
        userVerification:
          type: string
          examples:
          - required
    PutDelegationsRequest:
      type: object
      required:
      - scope
      - delegates
      description: Replaces all my delegations for this scope. Without delegates they
        end. Weight that I do not delegate counts only if I vote myself.
      properties:
        scope:
          $ref: "#/components/schemas/DelegationScope"
        delegates:
          type: array
          maxItems: 20
          items:
            $ref: "#/components/schemas/DelegationShare"
        expiresAt:
          type: string
          examples:
          - 2027-01-01T00:00:00Z
          description: When the delegations end. Without it they do not expire
    PutMemberRequest:
      type: object
      description: "Fields that are left out stay as they are. A new member has the\
        \ role MEMBER and weight 1 by default, or 0 in a space with joinWithoutWeight."
      properties:
        role:
          $ref: "#/components/schemas/Role"
          type: string
          examples:
          - MODERATOR
        weight:
          type: string
          examples:
          - "250"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: A whole number of up to 38 digits
    ReadingBlock:
      type: object
      required:
      - number
      - hash
      - time
      properties:
        number:
          type: integer
          format: int64
          examples:
          - 21000000
        hash:
          type: string
        time:
          $ref: "#/components/schemas/Instant"
    ReasonRequest:
      type: object
      required:
      - reason
      properties:
        reason:
          type: string
          minLength: 1
          examples:
          - Sells watches.
          maxLength: 500
          description: Why. Those whom it concerns can read it.
    RecoveryCodes:
      type: object
      required:
      - recoveryCodes
      properties:
        recoveryCodes:
          type: array
          items:
            type: string
          description: Keep them where you find them without your devices. Empty if
            you still have some
    Register:
      type: object
      required:
      - items
      - nextCursor
      - weightDecimals
      - weightUnit
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/RegisterEntry"
        nextCursor:
          type:
          - string
          - "null"
        weightDecimals:
          type: integer
          format: int32
        weightUnit:
          type:
          - string
          - "null"
    RegisterEntry:
      type: object
      required:
      - id
      - name
      - handle
      - weight
      - invited
      - signsIn
      - byMail
      - locale
      - codeIssuedAt
      - codeUsed
      - number
      - postalAddress
      properties:
        id:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "Of the member, or of the invitation"
        name:
          type: string
          examples:
          - Ada Lovelace
          description: "For an invitation without a name, the first part of its address"
        handle:
          type:
          - string
          - "null"
          description: Null for people who cannot sign in
        weight:
          type: string
          examples:
          - "1"
          pattern: "^(0|[1-9][0-9]{0,37})$"
        invited:
          type: boolean
        signsIn:
          type: boolean
          description: "False for invitees, and for members without an address of\
            \ their own"
        byMail:
          type: boolean
          description: Whether mails reach the person. Others need a letter
        locale:
          type:
          - string
          - "null"
        codeIssuedAt:
          description: When the newest code for this meeting was printed
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        codeUsed:
          type: boolean
        number:
          type:
          - string
          - "null"
          examples:
          - "0042"
          description: The member number
        postalAddress:
          type:
          - string
          - "null"
          examples:
          - |-
            Lindenweg 4
            12345 Neustadt
          description: Only for those who may print letters
    RegisterRequest:
      type: object
      required:
      - email
      - handle
      - displayName
      - password
      properties:
        email:
          type: string
          examples:
          - charles@example.org
          maxLength: 254
        handle:
          type: string
          minLength: 3
          examples:
          - charles
          maxLength: 32
          pattern: "^[a-z0-9_-]{3,32}$"
        displayName:
          type: string
          minLength: 1
          examples:
          - Charles Babbage
          maxLength: 100
        password:
          type: string
          minLength: 15
          examples:
          - tea with the difference engine
          maxLength: 128
          description: Any characters. Only well-known passwords and your own names
            are refused.
        locale:
          type: string
          examples:
          - en-GB
          description: "The language of mails to you, as a BCP 47 tag. By default\
            \ English"
    RegistrationResponseJSON:
      type: object
      required:
      - response
      properties:
        response:
          $ref: "#/components/schemas/AuthenticatorAttestationResponseJSON"
    RemovalRequest:
      type: object
      required:
      - reason
      properties:
        reason:
          type: string
          minLength: 1
          examples:
          - Moved to another house.
          maxLength: 500
          description: Why. The person is told.
    RenamePasskeyRequest:
      type: object
      required:
      - name
      properties:
        name:
          type: string
          minLength: 1
          examples:
          - My old phone
          maxLength: 100
    ResentInvitations:
      type: object
      required:
      - sent
      properties:
        sent:
          type: integer
          format: int32
          examples:
          - 120
    Role:
      type: string
      enum:
      - OWNER
      - ADMIN
      - MODERATOR
      - AUTHOR
      - MEMBER
      - GUARDIAN
    SecondFactorRequest:
      type: object
      required:
      - ticket
      description: "Send one of code, recoveryCode and credential."
      properties:
        ticket:
          type: string
          minLength: 1
          maxLength: 100
          description: From the answer to the password
        code:
          type: string
          examples:
          - "492039"
          maxLength: 20
          description: Of the authenticator app
        recoveryCode:
          type: string
          examples:
          - 0k7m2-q9x4t
          maxLength: 40
        credential:
          $ref: "#/components/schemas/AuthenticationResponseJSON"
          type: object
          description: "What toJSON() of the PublicKeyCredential gives, which was\
            \ asked for with passkeyOptions"
    SecondFactors:
      type: object
      required:
      - passkeys
      - authenticatorApp
      - recoveryCodesLeft
      properties:
        passkeys:
          type: integer
          format: int32
          examples:
          - 2
        authenticatorApp:
          type: boolean
          description: Whether an authenticator app is set up
        recoveryCodesLeft:
          type: integer
          format: int32
          examples:
          - 10
    Session:
      type: object
      required:
      - id
      - current
      - userAgent
      - address
      - createdAt
      - lastUsedAt
      - expiresAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        current:
          type: boolean
          description: Whether this request belongs to it
        userAgent:
          type: string
          examples:
          - Mozilla/5.0 (X11; Linux x86_64)
        address:
          type: string
          examples:
          - 203.0.113.7
        createdAt:
          $ref: "#/components/schemas/Instant"
        lastUsedAt:
          $ref: "#/components/schemas/Instant"
        expiresAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Unless it is used before
    Showcase:
      type: object
      required:
      - spaces
      - singleOrganisation
      properties:
        spaces:
          type: array
          items:
            $ref: "#/components/schemas/Space"
        singleOrganisation:
          type: boolean
          description: Whether the installation belongs to one space. It is listed
            only if it is public
    SignInMailRequest:
      type: object
      required:
      - email
      properties:
        email:
          type: string
          examples:
          - ada@example.org
          maxLength: 254
    SignOffSettings:
      type: object
      required:
      - count
      - role
      properties:
        count:
          type: integer
          format: int32
          maximum: 100
          minimum: 0
        role:
          $ref: "#/components/schemas/Role"
          type: string
          description: The lowest role that may sign.
    SignedIn:
      type: object
      required:
      - accessToken
      - tokenType
      - expiresIn
      - user
      properties:
        accessToken:
          type: string
          description: A JSON Web Token (RFC 9068)
        tokenType:
          type: string
          examples:
          - Bearer
        expiresIn:
          type: integer
          format: int64
          examples:
          - 600
          description: Seconds
        user:
          $ref: "#/components/schemas/Account"
    Space:
      type: object
      required:
      - id
      - slug
      - name
      - about
      - logo
      - cover
      - visibility
      - joining
      - ballotLinks
      - status
      - closed
      - closedReason
      - joinWithoutWeight
      - weightDecimals
      - weightUnit
      - createdAt
      - updatedAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        slug:
          type: string
          examples:
          - analytical-engines
        name:
          type: string
          examples:
          - Friends of Analytical Engines
        about:
          type: string
          examples:
          - We decide what to weave next.
        logo:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          description: "The key of a picture. It is at /images/{key}; that of a private\
            \ space has a signed address"
        cover:
          type:
          - string
          - "null"
          description: "The key of a wide picture for the top of the page, like the\
            \ logo"
        visibility:
          $ref: "#/components/schemas/Visibility"
        joining:
          $ref: "#/components/schemas/JoiningResponse"
        ballotLinks:
          type: boolean
          description: Whether the personal link in a mail about a vote lets its holder
            vote without signing in
        status:
          $ref: "#/components/schemas/SpaceStatus"
        closed:
          type: boolean
          description: "Whether operators of the platform have closed the space. It\
            \ can be read as before, but has no new members, invitations, proposals\
            \ and comments"
        closedReason:
          type:
          - string
          - "null"
          examples:
          - Sells watches.
          description: Why it is closed
        joinWithoutWeight:
          type: boolean
          description: "Whether new members get weight 0 instead of 1, unless an admin\
            \ or their invitation names a weight"
        weightDecimals:
          type: integer
          format: int32
          examples:
          - 2
          description: "How many decimals people see. Weights in the API are whole\
            \ numbers of the smallest unit: with 2 decimals, 1250 is 12.5"
        weightUnit:
          type:
          - string
          - "null"
          examples:
          - shares
          description: What weights are called
        token:
          $ref: "#/components/schemas/SpaceToken"
          type: object
          description: Only in a space whose weights come from a token
        official:
          type: boolean
          description: Present if an operator has marked it as the official space
            of its token
        members:
          type: integer
          format: int32
          description: How many members it had at the last count. Only in lists by
            rank
        createdAt:
          $ref: "#/components/schemas/Instant"
        updatedAt:
          $ref: "#/components/schemas/Instant"
    SpaceChange:
      type: object
      description: Fields that are left out or null stay as they are. Only logo and
        cover are removed by null.
      properties:
        name:
          type: string
          minLength: 1
          examples:
          - Friends of Analytical Engines
          maxLength: 100
        about:
          type: string
          examples:
          - We decide what to weave next.
          maxLength: 2000
        joinWithoutWeight:
          type: boolean
          description: Applies to those who join from now on
        visibility:
          $ref: "#/components/schemas/Visibility"
          type: string
          examples:
          - UNLISTED
        joining:
          $ref: "#/components/schemas/Joining"
          type: string
          examples:
          - REQUEST
        ballotLinks:
          type: boolean
          examples:
          - false
          description: False requires a full sign-in to vote
        logo:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          pattern: "^[a-z2-7]{32}-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6}$"
          description: The key of a picture that was uploaded to the space. Null removes
            the logo
        cover:
          type:
          - string
          - "null"
          examples:
          - mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
          pattern: "^[a-z2-7]{32}-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6}$"
          description: "A wide picture for the top of the page, like the logo"
        weightDecimals:
          type: integer
          format: int32
          examples:
          - 2
          description: "Converts all weights of the space, so that their amounts stay:\
            \ from 0 to 2 decimals, the weight 12 becomes 1200"
          maximum: 18
          minimum: 0
        weightUnit:
          type: string
          examples:
          - shares
          maxLength: 20
          description: What weights are called. An empty text removes it
    SpaceHolder:
      type: object
      required:
      - address
      - userId
      - weight
      - balance
      - delegate
      - block
      properties:
        address:
          type: string
          examples:
          - "0x5fbdb2315678afecb367f032d93f642f64180aa3"
        userId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "The id of its account, which need not exist"
        weight:
          type: string
          examples:
          - "250"
          description: The own weight; 0 if the address is excluded or below the minimum
        balance:
          type: string
          description: In the smallest unit of the token
        delegate:
          type:
          - string
          - "null"
          description: The address that this weight flows to
        block:
          $ref: "#/components/schemas/ReadingBlock"
    SpaceHolderList:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SpaceHolder"
    SpaceLimits:
      type: object
      required:
      - spaceId
      - members
      - openProposals
      - invitationsPerDay
      - defaults
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        members:
          type:
          - integer
          - "null"
          format: int32
          description: null if that of the platform holds
        openProposals:
          type:
          - integer
          - "null"
          format: int32
          description: null if that of the platform holds
        invitationsPerDay:
          type:
          - integer
          - "null"
          format: int32
          description: null if that of the platform holds
        defaults:
          $ref: "#/components/schemas/Limits"
          type: object
          description: The limits of the platform
    SpaceOverview:
      type: object
      required:
      - space
      - settings
      - membership
      properties:
        space:
          $ref: "#/components/schemas/Space"
        settings:
          $ref: "#/components/schemas/SpaceSettingsVersion"
        admins:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The ids of up to 100 owners and admins; only in a token space
        membership:
          description: Null if the caller is not a member
          anyOf:
          - $ref: "#/components/schemas/OwnMembership"
            type: object
          - type: "null"
    SpaceSettings:
      type: object
      required:
      - proposing
      - signOffs
      - timelock
      - onlyByProposal
      properties:
        proposing:
          $ref: "#/components/schemas/ProposingSettings"
        signOffs:
          $ref: "#/components/schemas/SignOffSettings"
        timelock:
          $ref: "#/components/schemas/TimelockSettings"
        defaultRules:
          type:
          - object
          - "null"
          additionalProperties: {}
          description: Voting rules that differ from the defaults of the voting system.
        onlyByProposal:
          type: boolean
          description: Whether only proposals can change these settings.
        voting:
          $ref: "#/components/schemas/VotingSettings"
        token:
          $ref: "#/components/schemas/TokenSettings"
          type: object
          description: "Only in a token space, where it stays as it is if it is left\
            \ out."
    SpaceSettingsVersion:
      type: object
      required:
      - spaceId
      - version
      - sha256
      - settings
      - setBy
      - proposalId
      - setAt
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        version:
          type: integer
          format: int64
          description: "Counts from 0, the version with the default settings."
        sha256:
          type: string
          description: The SHA-256 hash of the canonical settings.
        settings:
          $ref: "#/components/schemas/SpaceSettings"
        setBy:
          description: Who set them.
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        proposalId:
          description: The proposal that changed them.
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        setAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    SpaceStatus:
      type: string
      x-extensible-enum:
      - ACTIVE
    SpaceTemplate:
      type: string
      enum:
      - ASSOCIATION
      - COOPERATIVE
      - COMPANY_BOARD
      - TOKEN_COMMUNITY
      - NEIGHBOURHOOD_BUDGET
    SpaceTemplateChoice:
      type: object
      required:
      - about
      - sentence
      properties:
        about:
          $ref: "#/components/schemas/Topic"
        sentence:
          type: string
          examples:
          - "People ask to join, and an owner or admin admits them."
    SpaceTemplateView:
      type: object
      required:
      - id
      - name
      - summary
      - joining
      - durationSeconds
      - defaultRules
      - choices
      - offered
      properties:
        id:
          $ref: "#/components/schemas/SpaceTemplateResponse"
          type: string
          description: Send it as template when you create a space.
        name:
          type: string
          examples:
          - Association
        summary:
          type: string
          examples:
          - A club or society whose members have one vote each.
        joining:
          $ref: "#/components/schemas/JoiningResponse"
        durationSeconds:
          type: integer
          format: int64
          examples:
          - 604800
        defaultRules:
          type: object
          additionalProperties: {}
          description: The defaultRules of the space's settings.
        choices:
          type: array
          items:
            $ref: "#/components/schemas/SpaceTemplateChoice"
          description: Each choice in a sentence.
        offered:
          type: boolean
          description: False for TOKEN_COMMUNITY if the operator has named no chain.
    SpaceTemplates:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/SpaceTemplateView"
    SpaceToken:
      type: object
      required:
      - chainId
      - contract
      properties:
        chainId:
          type: integer
          format: int64
          examples:
          - 1
        contract:
          type: string
          examples:
          - "0x5fbdb2315678afecb367f032d93f642f64180aa3"
    Suspension:
      type: object
      required:
      - reason
      - suspendedBy
      - suspendedAt
      properties:
        reason:
          type: string
          examples:
          - Sells watches.
        suspendedBy:
          description: The operator; null for an internal request
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        suspendedAt:
          $ref: "#/components/schemas/Instant"
    TimelockSettings:
      type: object
      required:
      - challengeSeconds
      - minDelaySeconds
      - graceSeconds
      - vetoRoles
      properties:
        challengeSeconds:
          type: integer
          format: int64
          maximum: 31536000
          minimum: 0
        minDelaySeconds:
          type: integer
          format: int64
          maximum: 31536000
          minimum: 0
        graceSeconds:
          type: integer
          format: int64
          maximum: 31536000
          minimum: 1
        vetoRoles:
          type: array
          uniqueItems: true
          items:
            $ref: "#/components/schemas/Role"
    Token:
      type: object
      required:
      - chainId
      - chainName
      - contract
      - name
      - symbol
      - decimals
      - totalSupply
      - weightDecimals
      - delegates
      - state
      - progress
      - holders
      - block
      - problem
      properties:
        chainId:
          type: integer
          format: int64
          examples:
          - 1
        chainName:
          type: string
          examples:
          - Ethereum
        contract:
          type: string
          examples:
          - "0x5fbdb2315678afecb367f032d93f642f64180aa3"
        name:
          type: string
          description: "As the contract says, like the symbol. Both can be empty,\
            \ and prove nothing"
        symbol:
          type: string
        decimals:
          type: integer
          format: int32
        totalSupply:
          type: string
          examples:
          - "1000000000000000000000"
          description: In the token's smallest unit
        weightDecimals:
          type: integer
          format: int32
          description: The decimals of weights in a space that is founded now
        delegates:
          type: boolean
          description: Whether the contract knows delegation
        state:
          $ref: "#/components/schemas/TokenState"
        progress:
          $ref: "#/components/schemas/TokenProgress"
        holders:
          type: integer
          format: int64
          description: "The addresses with a balance; while scanning, those read so\
            \ far"
        block:
          description: The block of the newest reading
          anyOf:
          - $ref: "#/components/schemas/ReadingBlock"
            type: object
          - type: "null"
        problem:
          anyOf:
          - $ref: "#/components/schemas/TokenProblem"
          - type: "null"
    TokenDelegation:
      type: string
      enum:
      - NONE
      - TOKEN
    TokenProblem:
      type: object
      required:
      - code
      - detail
      properties:
        code:
          type: string
          examples:
          - does-not-add-up
          description: "Refused: does-not-add-up, no-supply, supply-too-large, not-a-contract\
            \ or not-a-token. Scanning: not-final or nodes-failing"
        detail:
          type: string
    TokenProgress:
      type: object
      required:
      - fromBlock
      - scannedBlock
      - finalBlock
      description: All are 0 before the scan begins
      properties:
        fromBlock:
          type: integer
          format: int64
        scannedBlock:
          type: integer
          format: int64
        finalBlock:
          type: integer
          format: int64
    TokenScope:
      type: string
      enum:
      - READ
      - VOTE
      - MANAGE
    TokenSettings:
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
      description: "Only minimum, excluded and delegation can change."
      properties:
        chainId:
          type: string
          examples:
          - "1"
        contract:
          type: string
          examples:
          - "0x5fbdb2315678afecb367f032d93f642f64180aa3"
        decimals:
          type: string
          examples:
          - "18"
        weightDecimals:
          type: string
          examples:
          - "2"
          description: Balances are rounded down to so many decimals.
        minimum:
          type: string
          examples:
          - "0"
          pattern: "^(0|[1-9][0-9]{0,37})$"
          description: The least weight that votes.
        excluded:
          type: array
          maxItems: 100
          items:
            type: string
          description: "Addresses without a vote, such as the treasury and pools."
        delegation:
          $ref: "#/components/schemas/TokenDelegation"
        leadSeconds:
          type: string
          examples:
          - "1800"
          description: How long before the start of a vote balances are read.
    TokenState:
      type: string
      x-extensible-enum:
      - SCANNING
      - READY
      - REFUSED
    Topic:
      type: string
      x-extensible-enum:
      - JOINING
      - QUORUM
      - MAJORITY
      - DURATION
      - DELEGATION
      - TIME_ZONE
    TotpCodeRequest:
      type: object
      required:
      - code
      properties:
        code:
          type: string
          minLength: 1
          examples:
          - "492039"
          maxLength: 20
          description: "Six digits, as the app shows"
    UUID:
      type: string
      format: uuid
      pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    UsedLink:
      type: object
      required:
      - kind
      - subjectId
      properties:
        kind:
          $ref: "#/components/schemas/LinkKind"
        subjectId:
          description: "What it was about, such as an invitation"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
    Visibility:
      type: string
      enum:
      - PUBLIC
      - UNLISTED
      - PRIVATE
    VotingSettings:
      type: object
      properties:
        durationSeconds:
          type:
          - integer
          - "null"
          format: int64
          examples:
          - 604800
          description: "How long a vote lasts, if its author chooses nothing else."
          maximum: 31622400
          minimum: 1
        timeZone:
          type:
          - string
          - "null"
          examples:
          - Europe/Zurich
          description: The time zone in which the ends of votes are chosen and shown.
    Wallet:
      type: object
      required:
      - chainId
      - address
      properties:
        chainId:
          type: integer
          format: int64
          examples:
          - 1
        address:
          type: string
          examples:
          - "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266"
          description: In lower case
    WalletChallenge:
      type: object
      required:
      - message
      properties:
        message:
          type: string
          description: As EIP-4361 defines it
    WalletChallengeRequest:
      type: object
      required:
      - chainId
      - address
      properties:
        chainId:
          type: integer
          format: int64
          examples:
          - 31337
          description: One of /chains
        address:
          type: string
          examples:
          - "0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266"
          description: Mixed case must have the checksum of EIP-55
    WalletSignInRequest:
      type: object
      required:
      - message
      - signature
      properties:
        message:
          type: string
          maxLength: 2000
          description: "The message of the challenge, unchanged"
        signature:
          type: string
          examples:
          - 0x
          description: "The result of personal_sign: 0x and at most 8 KB in hex"
        locale:
          type: string
          examples:
          - en-GB
          description: The language of a new account (BCP 47)
    WeightImport:
      type: object
      required:
      - spaceId
      - effectiveAt
      - changed
      - unchanged
      - leftOut
      - doubts
      properties:
        spaceId:
          $ref: "#/components/schemas/UUID"
        effectiveAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Since when the weights count
        changed:
          type: integer
          format: int32
          examples:
          - 49998
        unchanged:
          type: integer
          format: int32
          examples:
          - 2
          description: Lines with the weight that the member already had
        leftOut:
          type: array
          items:
            $ref: "#/components/schemas/LeftOutReason"
          description: The rows of a list that were not used
        doubts:
          type: array
          items:
            $ref: "#/components/schemas/ListDoubt"
          description: "What was not certain, and how it was read. The preview tells\
            \ more."
    WeightItem:
      type: object
      required:
      - weight
      description: "Exactly one of userId, handle and email"
      properties:
        userId:
          type: string
        handle:
          type: string
          examples:
          - ada
        email:
          type: string
        weight:
          type: string
          examples:
          - "250"
    WeightListRequest:
      type: object
      required:
      - file
      properties:
        file:
          type: string
          examples:
          - YWRhLDI1MA==
          description: The file in Base64
        corrections:
          type: array
          maxItems: 5000
          items:
            $ref: "#/components/schemas/ListCell"
          description: Texts that replace cells of the file
    WeightSource:
      type: string
      x-extensible-enum:
      - FOUNDED
      - JOINED
      - SET
      - IMPORTED
      - DECIDED
      - LEFT
    ZeroReason:
      type: string
      x-extensible-enum:
      - NOT_A_MEMBER
      - LEFT
      - SET_TO_ZERO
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
          - account-suspended
          - already-invited
          - already-member
          - bad-gateway
          - delegate-not-a-member
          - email-taken
          - execution-reused
          - forbidden
          - full-sign-in-required
          - gateway-timeout
          - handle-taken
          - headers-too-large
          - idempotency-key-reused
          - identity-not-proved
          - identity-taken
          - internal-error
          - invalid-code
          - invalid-credentials
          - invalid-passkey
          - invalid-program-token
          - invalid-refresh-token
          - invalid-second-factor
          - invalid-wallet-signature
          - invitation-closed
          - joining-by-invitation
          - joining-by-request
          - last-operator
          - last-owner
          - last-sign-in-method
          - letter-code-exists
          - link-closed
          - malformed-request
          - member-without-address
          - method-not-allowed
          - no-second-factor
          - not-acceptable
          - not-found
          - not-in-token-space
          - operator-by-configuration
          - passkey-taken
          - passkeys-unavailable
          - password-exists
          - payload-too-large
          - precondition-failed
          - precondition-required
          - recent-sign-in-required
          - request-timeout
          - second-factor-required
          - settings-by-proposal-only
          - settings-unusable
          - sign-in-closed
          - sign-in-expired
          - slug-taken
          - space-closed
          - space-limit-reached
          - state-conflict
          - takeover-waits
          - token-refused
          - too-many-delegations
          - too-many-holders
          - too-many-passkeys
          - too-many-program-tokens
          - too-many-requests
          - unauthenticated
          - unavailable
          - unsupported-media-type
          - uri-too-long
          - user-banned
          - user-is-operator
          - wallet-only
          - weight-decimals-in-use
          - weights-do-not-fit
          - wrong-password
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
    AccountStatusResponse:
      type: string
      x-extensible-enum:
      - ACTIVE
      - SUSPENDED
      - DELETED
    AuditKindResponse:
      type: string
      x-extensible-enum:
      - OPERATOR_APPOINTED
      - OPERATOR_DISMISSED
      - ACCOUNT_SUSPENDED
      - ACCOUNT_RESTORED
      - SPACE_CLOSED
      - SPACE_REOPENED
      - LIMITS_CHANGED
      - LISTING_CHANGED
      - ROLE_CHANGED
    ChangeKindResponse:
      type: string
      x-extensible-enum:
      - WEIGHT
      - ROLE
      - RULES
      - VISIBILITY
      - JOINING
      - INVITATION
      - ADDRESSLESS
      - LETTER_CODE
    InvitationStateResponse:
      type: string
      x-extensible-enum:
      - PENDING
      - ACCEPTED
      - DECLINED
      - EXPIRED
      - REVOKED
    JoiningResponse:
      type: string
      x-extensible-enum:
      - OPEN
      - REQUEST
      - INVITATION
    PlacementResponse:
      type: string
      x-extensible-enum:
      - BY_SIZE
      - FEATURED
      - ORGANISATION
    SpaceTemplateResponse:
      type: string
      x-extensible-enum:
      - ASSOCIATION
      - COOPERATIVE
      - COMPANY_BOARD
      - TOKEN_COMMUNITY
      - NEIGHBOURHOOD_BUDGET
    TokenScopeResponse:
      type: string
      x-extensible-enum:
      - READ
      - VOTE
      - MANAGE
  securitySchemes:
    accessToken:
      description: The access token of a sign-in
      type: http
      scheme: bearer
      bearerFormat: JWT
  responses:
    AccountSuspended:
      description: account-suspended
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            account-suspended:
              $ref: "#/components/examples/AccountSuspended"
    DelegateNotAMember:
      description: delegate-not-a-member
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            delegate-not-a-member:
              $ref: "#/components/examples/DelegateNotAMember"
    EmailTaken:
      description: email-taken
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            email-taken:
              $ref: "#/components/examples/EmailTaken"
    Forbidden:
      description: forbidden
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            forbidden:
              $ref: "#/components/examples/Forbidden"
    FullSignInRequired:
      description: full-sign-in-required
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            full-sign-in-required:
              $ref: "#/components/examples/FullSignInRequired"
    IdempotencyKeyReused:
      description: idempotency-key-reused
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            idempotency-key-reused:
              $ref: "#/components/examples/IdempotencyKeyReused"
    IdentityNotProved:
      description: identity-not-proved
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            identity-not-proved:
              $ref: "#/components/examples/IdentityNotProved"
    InvalidPasskey:
      description: invalid-passkey
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-passkey:
              $ref: "#/components/examples/InvalidPasskey"
    InvalidProgramToken:
      description: invalid-program-token
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-program-token:
              $ref: "#/components/examples/InvalidProgramToken"
    InvalidRefreshToken:
      description: invalid-refresh-token
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-refresh-token:
              $ref: "#/components/examples/InvalidRefreshToken"
    InvalidWalletSignature:
      description: invalid-wallet-signature
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-wallet-signature:
              $ref: "#/components/examples/InvalidWalletSignature"
    InvitationClosed:
      description: invitation-closed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invitation-closed:
              $ref: "#/components/examples/InvitationClosed"
    LastOwner:
      description: last-owner
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            last-owner:
              $ref: "#/components/examples/LastOwner"
    LastSignInMethod:
      description: last-sign-in-method
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            last-sign-in-method:
              $ref: "#/components/examples/LastSignInMethod"
    LinkClosed:
      description: link-closed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            link-closed:
              $ref: "#/components/examples/LinkClosed"
    MalformedRequest:
      description: malformed-request
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            malformed-request:
              $ref: "#/components/examples/MalformedRequest"
    NoSecondFactor:
      description: no-second-factor
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            no-second-factor:
              $ref: "#/components/examples/NoSecondFactor"
    NotFound:
      description: not-found
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            not-found:
              $ref: "#/components/examples/NotFound"
    NotInTokenSpace:
      description: not-in-token-space
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            not-in-token-space:
              $ref: "#/components/examples/NotInTokenSpace"
    OtherError:
      description: Any other error
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
    PasskeysUnavailable:
      description: passkeys-unavailable
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            passkeys-unavailable:
              $ref: "#/components/examples/PasskeysUnavailable"
    PasswordExists:
      description: password-exists
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            password-exists:
              $ref: "#/components/examples/PasswordExists"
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
    RecentSignInRequired:
      description: recent-sign-in-required
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            recent-sign-in-required:
              $ref: "#/components/examples/RecentSignInRequired"
    SecondFactorRequired:
      description: second-factor-required
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            second-factor-required:
              $ref: "#/components/examples/SecondFactorRequired"
    SignInClosed:
      description: sign-in-closed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            sign-in-closed:
              $ref: "#/components/examples/SignInClosed"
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
    TokenRefused:
      description: token-refused
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            token-refused:
              $ref: "#/components/examples/TokenRefused"
    TooManyProgramTokens:
      description: too-many-program-tokens
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            too-many-program-tokens:
              $ref: "#/components/examples/TooManyProgramTokens"
    TooManyRequests:
      description: too-many-requests
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            too-many-requests:
              $ref: "#/components/examples/TooManyRequests"
    Unauthenticated:
      description: unauthenticated
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            unauthenticated:
              $ref: "#/components/examples/Unauthenticated"
    Unavailable:
      description: unavailable
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            unavailable:
              $ref: "#/components/examples/Unavailable"
    UnsupportedMediaType:
      description: unsupported-media-type
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            unsupported-media-type:
              $ref: "#/components/examples/UnsupportedMediaType"
    UserIsOperator:
      description: user-is-operator
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            user-is-operator:
              $ref: "#/components/examples/UserIsOperator"
  examples:
    AccountSuspended:
      value:
        type: urn:rechain-dao:problem:account-suspended
        title: The account is suspended
        status: 403
        detail: Explains what is wrong with this request.
        code: account-suspended
        traceId: 0af7651916cd43dd8448eb211c80319c
    AlreadyInvited:
      value:
        type: urn:rechain-dao:problem:already-invited
        title: The person has another invitation to the space
        status: 409
        detail: Explains what is wrong with this request.
        code: already-invited
        traceId: 0af7651916cd43dd8448eb211c80319c
    AlreadyMember:
      value:
        type: urn:rechain-dao:problem:already-member
        title: The person is a member of the space
        status: 409
        detail: Explains what is wrong with this request.
        code: already-member
        traceId: 0af7651916cd43dd8448eb211c80319c
    DelegateNotAMember:
      value:
        type: urn:rechain-dao:problem:delegate-not-a-member
        title: A delegate is not a member of the space
        status: 422
        detail: Explains what is wrong with this request.
        code: delegate-not-a-member
        traceId: 0af7651916cd43dd8448eb211c80319c
    EmailTaken:
      value:
        type: urn:rechain-dao:problem:email-taken
        title: The e-mail address belongs to another account
        status: 409
        detail: Explains what is wrong with this request.
        code: email-taken
        traceId: 0af7651916cd43dd8448eb211c80319c
    Forbidden:
      value:
        type: urn:rechain-dao:problem:forbidden
        title: You are not allowed to do this
        status: 403
        detail: Explains what is wrong with this request.
        code: forbidden
        traceId: 0af7651916cd43dd8448eb211c80319c
    FullSignInRequired:
      value:
        type: urn:rechain-dao:problem:full-sign-in-required
        title: The link is not enough; sign in
        status: 403
        detail: Explains what is wrong with this request.
        code: full-sign-in-required
        traceId: 0af7651916cd43dd8448eb211c80319c
    HandleTaken:
      value:
        type: urn:rechain-dao:problem:handle-taken
        title: The handle belongs to another account
        status: 409
        detail: Explains what is wrong with this request.
        code: handle-taken
        traceId: 0af7651916cd43dd8448eb211c80319c
    IdempotencyKeyReused:
      value:
        type: urn:rechain-dao:problem:idempotency-key-reused
        title: The idempotency key was used for another request
        status: 422
        detail: Explains what is wrong with this request.
        code: idempotency-key-reused
        traceId: 0af7651916cd43dd8448eb211c80319c
    IdentityNotProved:
      value:
        type: urn:rechain-dao:problem:identity-not-proved
        title: The provider has not proved who you are
        status: 401
        detail: Explains what is wrong with this request.
        code: identity-not-proved
        traceId: 0af7651916cd43dd8448eb211c80319c
    IdentityTaken:
      value:
        type: urn:rechain-dao:problem:identity-taken
        title: The identity belongs to another account
        status: 409
        detail: Explains what is wrong with this request.
        code: identity-taken
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidCode:
      value:
        type: urn:rechain-dao:problem:invalid-code
        title: "The code is wrong, was used or has expired"
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-code
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidCredentials:
      value:
        type: urn:rechain-dao:problem:invalid-credentials
        title: The e-mail address or the password is wrong
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-credentials
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidPasskey:
      value:
        type: urn:rechain-dao:problem:invalid-passkey
        title: The passkey was not accepted
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-passkey
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidProgramToken:
      value:
        type: urn:rechain-dao:problem:invalid-program-token
        title: "The token is unknown, has expired or was revoked"
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-program-token
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidRefreshToken:
      value:
        type: urn:rechain-dao:problem:invalid-refresh-token
        title: The session has ended; sign in again
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-refresh-token
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidSecondFactor:
      value:
        type: urn:rechain-dao:problem:invalid-second-factor
        title: The second factor was not accepted
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-second-factor
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidWalletSignature:
      value:
        type: urn:rechain-dao:problem:invalid-wallet-signature
        title: The wallet has not signed this message
        status: 401
        detail: Explains what is wrong with this request.
        code: invalid-wallet-signature
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvitationClosed:
      value:
        type: urn:rechain-dao:problem:invitation-closed
        title: The invitation cannot be accepted any more
        status: 409
        detail: Explains what is wrong with this request.
        code: invitation-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    JoiningByInvitation:
      value:
        type: urn:rechain-dao:problem:joining-by-invitation
        title: Joining the space needs an invitation
        status: 409
        detail: Explains what is wrong with this request.
        code: joining-by-invitation
        traceId: 0af7651916cd43dd8448eb211c80319c
    JoiningByRequest:
      value:
        type: urn:rechain-dao:problem:joining-by-request
        title: The owners and admins of the space decide who joins
        status: 409
        detail: Explains what is wrong with this request.
        code: joining-by-request
        traceId: 0af7651916cd43dd8448eb211c80319c
    LastOperator:
      value:
        type: urn:rechain-dao:problem:last-operator
        title: The platform needs at least one operator
        status: 409
        detail: Explains what is wrong with this request.
        code: last-operator
        traceId: 0af7651916cd43dd8448eb211c80319c
    LastOwner:
      value:
        type: urn:rechain-dao:problem:last-owner
        title: A space needs at least one owner
        status: 409
        detail: Explains what is wrong with this request.
        code: last-owner
        traceId: 0af7651916cd43dd8448eb211c80319c
    LastSignInMethod:
      value:
        type: urn:rechain-dao:problem:last-sign-in-method
        title: You could not sign in any more
        status: 409
        detail: Explains what is wrong with this request.
        code: last-sign-in-method
        traceId: 0af7651916cd43dd8448eb211c80319c
    LetterCodeExists:
      value:
        type: urn:rechain-dao:problem:letter-code-exists
        title: A member has a letter with a code already
        status: 409
        detail: Explains what is wrong with this request.
        code: letter-code-exists
        traceId: 0af7651916cd43dd8448eb211c80319c
    LinkClosed:
      value:
        type: urn:rechain-dao:problem:link-closed
        title: "The link was used before, has expired or was withdrawn"
        status: 410
        detail: Explains what is wrong with this request.
        code: link-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    MalformedRequest:
      value:
        type: urn:rechain-dao:problem:malformed-request
        title: The request is not well formed
        status: 400
        detail: Explains what is wrong with this request.
        code: malformed-request
        traceId: 0af7651916cd43dd8448eb211c80319c
    MemberWithoutAddress:
      value:
        type: urn:rechain-dao:problem:member-without-address
        title: A member without an address can have no other role or space
        status: 409
        detail: Explains what is wrong with this request.
        code: member-without-address
        traceId: 0af7651916cd43dd8448eb211c80319c
    NoSecondFactor:
      value:
        type: urn:rechain-dao:problem:no-second-factor
        title: The account has no second factor
        status: 409
        detail: Explains what is wrong with this request.
        code: no-second-factor
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotFound:
      value:
        type: urn:rechain-dao:problem:not-found
        title: Not found
        status: 404
        detail: Explains what is wrong with this request.
        code: not-found
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotInTokenSpace:
      value:
        type: urn:rechain-dao:problem:not-in-token-space
        title: This is not possible in a space whose weights come from a token
        status: 409
        detail: Explains what is wrong with this request.
        code: not-in-token-space
        traceId: 0af7651916cd43dd8448eb211c80319c
    OperatorByConfiguration:
      value:
        type: urn:rechain-dao:problem:operator-by-configuration
        title: The configuration of the platform names this operator
        status: 409
        detail: Explains what is wrong with this request.
        code: operator-by-configuration
        traceId: 0af7651916cd43dd8448eb211c80319c
    PasskeyTaken:
      value:
        type: urn:rechain-dao:problem:passkey-taken
        title: The passkey is registered already
        status: 409
        detail: Explains what is wrong with this request.
        code: passkey-taken
        traceId: 0af7651916cd43dd8448eb211c80319c
    PasskeysUnavailable:
      value:
        type: urn:rechain-dao:problem:passkeys-unavailable
        title: This platform has no address that passkeys work with
        status: 409
        detail: Explains what is wrong with this request.
        code: passkeys-unavailable
        traceId: 0af7651916cd43dd8448eb211c80319c
    PasswordExists:
      value:
        type: urn:rechain-dao:problem:password-exists
        title: The account has a password
        status: 409
        detail: Explains what is wrong with this request.
        code: password-exists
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
    RecentSignInRequired:
      value:
        type: urn:rechain-dao:problem:recent-sign-in-required
        title: Confirm who you are first
        status: 403
        detail: Explains what is wrong with this request.
        code: recent-sign-in-required
        traceId: 0af7651916cd43dd8448eb211c80319c
    SecondFactorRequired:
      value:
        type: urn:rechain-dao:problem:second-factor-required
        title: The account needs a second factor after the password
        status: 401
        detail: Explains what is wrong with this request.
        code: second-factor-required
        traceId: 0af7651916cd43dd8448eb211c80319c
    SettingsByProposalOnly:
      value:
        type: urn:rechain-dao:problem:settings-by-proposal-only
        title: Only a proposal can change the settings of the space
        status: 409
        detail: Explains what is wrong with this request.
        code: settings-by-proposal-only
        traceId: 0af7651916cd43dd8448eb211c80319c
    SettingsUnusable:
      value:
        type: urn:rechain-dao:problem:settings-unusable
        title: No member could publish a proposal with these settings
        status: 409
        detail: Explains what is wrong with this request.
        code: settings-unusable
        traceId: 0af7651916cd43dd8448eb211c80319c
    SignInClosed:
      value:
        type: urn:rechain-dao:problem:sign-in-closed
        title: "The sign-in was finished, has expired or began in another browser"
        status: 410
        detail: Explains what is wrong with this request.
        code: sign-in-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SignInExpired:
      value:
        type: urn:rechain-dao:problem:sign-in-expired
        title: The sign-in took too long; begin again
        status: 401
        detail: Explains what is wrong with this request.
        code: sign-in-expired
        traceId: 0af7651916cd43dd8448eb211c80319c
    SlugTaken:
      value:
        type: urn:rechain-dao:problem:slug-taken
        title: The slug belongs to another space
        status: 409
        detail: Explains what is wrong with this request.
        code: slug-taken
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
    TakeoverWaits:
      value:
        type: urn:rechain-dao:problem:takeover-waits
        title: The membership can move to this account after the running votes
        status: 409
        detail: Explains what is wrong with this request.
        code: takeover-waits
        traceId: 0af7651916cd43dd8448eb211c80319c
    TokenRefused:
      value:
        type: urn:rechain-dao:problem:token-refused
        title: The token cannot give weights
        status: 422
        detail: Explains what is wrong with this request.
        code: token-refused
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyDelegations:
      value:
        type: urn:rechain-dao:problem:too-many-delegations
        title: You have delegations for too many topics and proposals
        status: 409
        detail: Explains what is wrong with this request.
        code: too-many-delegations
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyPasskeys:
      value:
        type: urn:rechain-dao:problem:too-many-passkeys
        title: You have too many passkeys
        status: 409
        detail: Explains what is wrong with this request.
        code: too-many-passkeys
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyProgramTokens:
      value:
        type: urn:rechain-dao:problem:too-many-program-tokens
        title: You have too many tokens for programs
        status: 409
        detail: Explains what is wrong with this request.
        code: too-many-program-tokens
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyRequests:
      value:
        type: urn:rechain-dao:problem:too-many-requests
        title: Too many requests
        status: 429
        detail: Explains what is wrong with this request.
        code: too-many-requests
        traceId: 0af7651916cd43dd8448eb211c80319c
    Unauthenticated:
      value:
        type: urn:rechain-dao:problem:unauthenticated
        title: A valid access token is needed
        status: 401
        detail: Explains what is wrong with this request.
        code: unauthenticated
        traceId: 0af7651916cd43dd8448eb211c80319c
    Unavailable:
      value:
        type: urn:rechain-dao:problem:unavailable
        title: The service cannot answer at the moment
        status: 503
        detail: Explains what is wrong with this request.
        code: unavailable
        traceId: 0af7651916cd43dd8448eb211c80319c
    UnsupportedMediaType:
      value:
        type: urn:rechain-dao:problem:unsupported-media-type
        title: The media type of the body is not supported here
        status: 415
        detail: Explains what is wrong with this request.
        code: unsupported-media-type
        traceId: 0af7651916cd43dd8448eb211c80319c
    UserBanned:
      value:
        type: urn:rechain-dao:problem:user-banned
        title: The person is banned from the space
        status: 409
        detail: Explains what is wrong with this request.
        code: user-banned
        traceId: 0af7651916cd43dd8448eb211c80319c
    UserIsOperator:
      value:
        type: urn:rechain-dao:problem:user-is-operator
        title: The person is an operator of the platform
        status: 409
        detail: Explains what is wrong with this request.
        code: user-is-operator
        traceId: 0af7651916cd43dd8448eb211c80319c
    WalletOnly:
      value:
        type: urn:rechain-dao:problem:wallet-only
        title: The wallet is the only way into this account
        status: 403
        detail: Explains what is wrong with this request.
        code: wallet-only
        traceId: 0af7651916cd43dd8448eb211c80319c
    WeightDecimalsInUse:
      value:
        type: urn:rechain-dao:problem:weight-decimals-in-use
        title: A published proposal depends on the decimals of weights
        status: 409
        detail: Explains what is wrong with this request.
        code: weight-decimals-in-use
        traceId: 0af7651916cd43dd8448eb211c80319c
    WeightsDoNotFit:
      value:
        type: urn:rechain-dao:problem:weights-do-not-fit
        title: These decimals cannot hold all weights of the space
        status: 409
        detail: Explains what is wrong with this request.
        code: weights-do-not-fit
        traceId: 0af7651916cd43dd8448eb211c80319c
    WrongPassword:
      value:
        type: urn:rechain-dao:problem:wrong-password
        title: The current password is wrong
        status: 403
        detail: Explains what is wrong with this request.
        code: wrong-password
        traceId: 0af7651916cd43dd8448eb211c80319c
  parameters:
    Addressless:
      description: "In a list of invitations: a row with a name, and with no address\
        \ or that of another row, becomes a member at once"
      schema:
        type: boolean
      name: addressless
      in: query
    ChainId:
      name: chainId
      in: path
      required: true
      schema:
        type: integer
        format: int64
    Column:
      description: "The number of a column and its ColumnMeaning, such as 3:WEIGHT.\
        \ 0:WEIGHT says that no column has weights. Can be repeated; a later one replaces\
        \ an earlier one."
      name: column
      in: query
      schema:
        type: array
        items:
          type: string
    ConfirmRoles:
      description: Confirms the roles above member in a list of invitations
      schema:
        type: boolean
      name: confirmRoles
      in: query
    Contract:
      name: contract
      in: path
      required: true
      schema:
        type: string
    Cursor:
      name: cursor
      in: query
      schema:
        type: string
    DecimalMark:
      description: Whether 1.250 is one and a quarter (POINT) or 1250 (COMMA)
      schema:
        $ref: "#/components/schemas/DecimalMark"
      name: decimalMark
      in: query
    Encoding:
      description: The encoding of a text that is not Unicode
      example: windows-1256
      name: encoding
      in: query
      schema:
        type: string
    Format:
      schema:
        type: string
        enum:
        - csv
        - xlsx
        default: csv
      name: format
      in: query
    Group:
      description: "A group of rows that a question names, with USE or SKIP, such\
        \ as struck:SKIP. Can be repeated; a later one replaces an earlier one."
      name: group
      in: query
      schema:
        type: array
        items:
          type: string
    Guess:
      description: Takes the suggested answer to each question that has no other
      schema:
        type: boolean
      name: guess
      in: query
    Handle:
      description: "The whole handle, in any case"
      example: ada
      name: handle
      in: query
      schema:
        type: string
    Id:
      name: id
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    IdOrSlug:
      name: idOrSlug
      in: path
      required: true
      schema:
        type: string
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
    InvitationId:
      name: invitationId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Limit:
      name: limit
      in: query
      schema:
        type: integer
        format: int32
    MeetingId:
      name: meetingId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    PersonId:
      name: personId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Repeated:
      description: "For a person in several rows: add the weights, use the first row,\
        \ refuse the others, or take them as different people"
      schema:
        $ref: "#/components/schemas/ListRepeats"
      name: repeated
      in: query
    Rounded:
      description: "Rounds weights as the sheet shows them, or else to four decimals"
      schema:
        type: boolean
      name: rounded
      in: query
    Rows:
      description: How many people to show
      name: rows
      in: query
      schema:
        type: integer
        format: int32
        default: 20
    Sheet:
      description: The name of the sheet to read
      name: sheet
      in: query
      schema:
        type: string
    SkipInvalid:
      description: Uses the valid rows although others are not valid
      schema:
        type: boolean
      name: skipInvalid
      in: query
    SpaceId:
      name: spaceId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Token:
      name: token
      in: path
      required: true
      schema:
        type: string
    Update:
      description: "In a list of invitations: members and invitees get the weight,\
        \ member number and postal address of their row"
      schema:
        type: boolean
      name: update
      in: query
    UserId:
      name: userId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
tags:
- name: auth
- name: delegations
- name: invitations
- name: links
- name: operators
- name: spaces
- name: users
paths:
  /.well-known/jwks.json:
    get:
      summary: The keys that verify access tokens
      description: A JSON Web Key Set (RFC 7517).
      operationId: getVerificationKeys
      tags:
      - auth
      parameters:
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The key set
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JsonWebKeySet"
        "304":
          description: Not changed since the version in If-None-Match
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: there are no keys yet"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/change-password:
    post:
      summary: Change my password
      description: All my other sessions end.
      operationId: changePassword
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangePasswordRequest"
        required: true
      responses:
        "204":
          description: Changed
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the new password cannot be used"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: wrong-password; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                wrong-password:
                  $ref: "#/components/examples/WrongPassword"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures, or overload"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/confirm-password:
    post:
      summary: Enter my password again
      description: "For the next ten minutes, I can change my passkeys, authenticator\
        \ app and recovery codes in this session. A new session can do so for its\
        \ first ten minutes."
      operationId: confirmPassword
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ConfirmPasswordRequest"
        required: true
      responses:
        "204":
          description: The password is right
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: wrong-password; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                wrong-password:
                  $ref: "#/components/examples/WrongPassword"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures, or overload"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/forgot-password:
    post:
      summary: Send me a link to choose a new password
      description: "The response is the same whether the address has an account or\
        \ not. Only an account that has confirmed the address gets a mail. If yours\
        \ has not, register again with the address."
      operationId: sendPasswordResetMail
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ForgotPasswordRequest"
        required: true
      responses:
        "202":
          description: Accepted
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many mails were asked for"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login:
    post:
      summary: Sign in
      description: "The response has the access token. The refresh token comes in\
        \ an HttpOnly cookie. Another cookie marks the device as known. A sign-in\
        \ from an unknown device is told to the holder by mail. If the account has\
        \ a second factor, the answer is 401 with the code second-factor-required.\
        \ It has a ticket, the methods that the account can use, and passkeyOptions\
        \ if it has passkeys. Go on at /auth/login/second-factor."
      operationId: signIn
      tags:
      - auth
      requestBody:
        content:
          application/json:
            examples:
              demo:
                summary: A member of the demo data
                value:
                  email: ada@example.org
                  password: seven gulls on a quiet pier
              registered:
                summary: The account that the example of registering creates
                value:
                  email: charles@example.org
                  password: tea with the difference engine
            schema:
              $ref: "#/components/schemas/LoginRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          description: "invalid-credentials: unknown address or wrong password; second-factor-required:\
            \ the password is right, but not enough"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invalid-credentials:
                  $ref: "#/components/examples/InvalidCredentials"
                second-factor-required:
                  $ref: "#/components/examples/SecondFactorRequired"
        "403":
          $ref: "#/components/responses/AccountSuspended"
          description: "account-suspended, with the reason. Only told after the right\
            \ password"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures, or overload"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login/code:
    post:
      summary: Sign in by the code in a mail
      description: Answers as /auth/login does. Only the code of the newest mail counts.
      operationId: signInByCode
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CodeSignInRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          description: "invalid-code; second-factor-required: the code is right, but\
            \ not enough"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invalid-code:
                  $ref: "#/components/examples/InvalidCode"
                second-factor-required:
                  $ref: "#/components/examples/SecondFactorRequired"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the operators have switched it off"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login/link:
    post:
      summary: Sign in by the link in a mail
      description: "Answers as /auth/login does. Also takes the link of an invitation\
        \ to a person without an account: it creates the account, makes its handle\
        \ and accepts the invitation."
      operationId: signInByLink
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LinkSignInRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/SecondFactorRequired"
          description: "second-factor-required: the link is right, but not enough"
        "403":
          $ref: "#/components/responses/FullSignInRequired"
          description: "full-sign-in-required: this link signs no one in"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: invitation-closed; email-taken; handle-taken; space-closed;
            space-limit-reached
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invitation-closed:
                  $ref: "#/components/examples/InvitationClosed"
                email-taken:
                  $ref: "#/components/examples/EmailTaken"
                handle-taken:
                  $ref: "#/components/examples/HandleTaken"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
        "410":
          $ref: "#/components/responses/LinkClosed"
          description: "link-closed, with state and kind"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login/mail:
    post:
      summary: Send me a link and a code to sign in
      description: "The response is the same whether the address has an account or\
        \ not. An account that has confirmed the address gets a link and a code, which\
        \ work once, for 15 minutes. An address that is only invited gets its invitation\
        \ again."
      operationId: sendSignInMail
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SignInMailRequest"
        required: true
      responses:
        "202":
          description: Accepted
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the operators have switched it off"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many mails were asked for"
        default:
          $ref: "#/components/responses/OtherError"
    get:
      summary: Whether I can sign in by mail
      operationId: mailSignInOffer
      tags:
      - auth
      responses:
        "200":
          description: The offer
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MailSignInOffer"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login/passkey:
    post:
      summary: Sign in with a passkey
      description: "Send what toJSON() of the PublicKeyCredential gives. The response\
        \ is the same as after a sign-in by password. There is no second factor, because\
        \ the device has verified its holder."
      operationId: signInWithPasskey
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AuthenticationResponseJSON"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/InvalidPasskey"
        "403":
          $ref: "#/components/responses/AccountSuspended"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login/passkey/options:
    post:
      summary: Begin to sign in with a passkey
      description: "Pass the response to PublicKeyCredential.parseRequestOptionsFromJSON,\
        \ and its result to navigator.credentials.get. The challenge works once, for\
        \ ten minutes. The response is the same for everyone but for the challenge."
      operationId: beginPasskeySignIn
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicKeyCredentialRequestOptionsJSON"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "409":
          $ref: "#/components/responses/PasskeysUnavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/login/second-factor:
    post:
      summary: Complete a sign-in with a second factor
      description: "Begin at /auth/login. Its ticket works once, for ten minutes.\
        \ The response is the same as there without a second factor."
      operationId: signInWithSecondFactor
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SecondFactorRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          description: "invalid-second-factor: try again with the same ticket; sign-in-expired:\
            \ begin with the password again"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invalid-second-factor:
                  $ref: "#/components/examples/InvalidSecondFactor"
                sign-in-expired:
                  $ref: "#/components/examples/SignInExpired"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures, or overload"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/logout:
    post:
      summary: Sign out
      description: "Ends the session of the access token, if the token is still valid,\
        \ and the session of the cookie. Can be repeated."
      operationId: signOut
      tags:
      - auth
      parameters:
      - description: Any value. Clients that send neither an access token nor Sec-Fetch-Site
          nor Origin need it.
        in: header
        name: X-Requested-With
        schema:
          type: string
      responses:
        "204":
          description: Signed out
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: the request comes from another site"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/logout-everywhere:
    post:
      summary: Sign out everywhere
      description: "Ends all my sessions, also this one, and the links in mails by\
        \ which I can sign in or vote."
      operationId: signOutEverywhere
      tags:
      - auth
      responses:
        "204":
          description: Signed out
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/oidc:
    get:
      summary: Whether I can sign in with a provider or a wallet
      operationId: getProviderOffer
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProviderOffer"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/oidc/begin:
    post:
      summary: Begin to sign in with the provider
      description: "The response has the address where you sign in, and a cookie that\
        \ ties it to your browser for ten minutes. The provider then sends you back\
        \ to /sign-in/callback with a code and a state. Finish with them and the cookie."
      operationId: beginProviderSignIn
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BegunSignIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: there is no provider"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the provider does not answer"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/oidc/finish:
    post:
      summary: Finish to sign in with the provider
      description: "The response is that of /auth/login. The first sign-in creates\
        \ an account, unless an account has confirmed the address that the provider\
        \ names. In that case, sign in to it, and add the identity at /users/me/identities."
      operationId: finishProviderSignIn
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FinishSignInRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/IdentityNotProved"
          description: "identity-not-proved: the provider refuses the code"
        "403":
          $ref: "#/components/responses/AccountSuspended"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: there is no provider"
        "409":
          $ref: "#/components/responses/EmailTaken"
          description: "email-taken: an account has confirmed your address"
        "410":
          $ref: "#/components/responses/SignInClosed"
          description: "sign-in-closed: it was finished, has expired or began in another\
            \ browser"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the provider does not answer"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/passkey-options:
    post:
      summary: Begin to register a passkey
      description: "Pass the response to PublicKeyCredential.parseCreationOptionsFromJSON,\
        \ and its result to navigator.credentials.create. The challenge works once,\
        \ for ten minutes."
      operationId: beginPasskeyRegistration
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicKeyCredentialCreationOptionsJSON"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: recent-sign-in-required; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                recent-sign-in-required:
                  $ref: "#/components/examples/RecentSignInRequired"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "409":
          $ref: "#/components/responses/PasskeysUnavailable"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/passkeys:
    get:
      summary: "My passkeys, newest first"
      operationId: listPasskeys
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Passkeys"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Register a passkey
      description: "The credential is what toJSON() of the new PublicKeyCredential\
        \ gives. I can sign in with the passkey alone. From now on, signing in by\
        \ password needs a second factor. The response has recovery codes if I have\
        \ none left. If the request is sent again, it has none."
      operationId: addPasskey
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddPasskeyRequest"
        required: true
      responses:
        "201":
          description: The passkey
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NewPasskey"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: also if the passkey was not created for\
            \ /auth/passkey-options"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "409":
          description: passkey-taken; too-many-passkeys; passkeys-unavailable
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                passkey-taken:
                  $ref: "#/components/examples/PasskeyTaken"
                too-many-passkeys:
                  $ref: "#/components/examples/TooManyPasskeys"
                passkeys-unavailable:
                  $ref: "#/components/examples/PasskeysUnavailable"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/passkeys/{id}:
    put:
      summary: Rename a passkey
      operationId: renamePasskey
      tags:
      - auth
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RenamePasskeyRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Passkey"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no passkey of mine"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Remove a passkey
      operationId: removePasskey
      tags:
      - auth
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: Removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: recent-sign-in-required; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                recent-sign-in-required:
                  $ref: "#/components/examples/RecentSignInRequired"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no passkey of mine"
        "409":
          $ref: "#/components/responses/LastSignInMethod"
          description: "last-sign-in-method: you could not sign in any more"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/password:
    get:
      summary: Whether I have a password
      operationId: passwordState
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PasswordState"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Choose my first password
      description: Needs a sign-in in the last ten minutes.
      operationId: chooseFirstPassword
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FirstPasswordRequest"
        required: true
      responses:
        "204":
          description: Saved
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the password cannot be used"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: recent-sign-in-required; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                recent-sign-in-required:
                  $ref: "#/components/examples/RecentSignInRequired"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "409":
          $ref: "#/components/responses/PasswordExists"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/refresh:
    post:
      summary: Get the next access token
      description: "Exchanges the refresh token of the cookie for the next one. A\
        \ token can be used once. A second use ends the session, unless the same client\
        \ sends it right after the first."
      operationId: refreshAccessToken
      tags:
      - auth
      parameters:
      - description: Any value. Clients that send neither Sec-Fetch-Site nor Origin
          need it.
        in: header
        name: X-Requested-With
        schema:
          type: string
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/InvalidRefreshToken"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: the request comes from another site"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/register:
    post:
      summary: Register
      description: "Safe to repeat with the same Idempotency-Key. You get a mail with\
        \ a link that confirms your address. If another account holds the address\
        \ without having confirmed it, you get the address by confirming it; until\
        \ then, sign in by your handle."
      operationId: registerAccount
      tags:
      - auth
      parameters:
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RegisterRequest"
        required: true
      responses:
        "201":
          description: The account
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Account"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "409":
          description: email-taken; handle-taken
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                email-taken:
                  $ref: "#/components/examples/EmailTaken"
                handle-taken:
                  $ref: "#/components/examples/HandleTaken"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/second-factors:
    get:
      summary: My second factors
      description: "With a passkey or an authenticator app, signing in by password\
        \ needs a second factor."
      operationId: listSecondFactors
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SecondFactors"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/second-factors/authenticator-app:
    delete:
      summary: Remove my authenticator app
      operationId: removeAuthenticatorApp
      tags:
      - auth
      responses:
        "204":
          description: Removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: recent-sign-in-required; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                recent-sign-in-required:
                  $ref: "#/components/examples/RecentSignInRequired"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: I have none"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Begin to set up an authenticator app
      description: The secret is shown only in this response. Send the first code
        of the app to /confirmation within 15 minutes. Until then nothing changes.
      operationId: beginAuthenticatorAppSetup
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NewAuthenticatorApp"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: recent-sign-in-required; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                recent-sign-in-required:
                  $ref: "#/components/examples/RecentSignInRequired"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/second-factors/authenticator-app/confirmation:
    post:
      summary: Confirm a new authenticator app
      description: "From now on, signing in by password needs a second factor. The\
        \ app replaces the one that you had. The response has recovery codes if you\
        \ have none left. Sending the same code again changes nothing, and shows no\
        \ recovery codes; get new ones if you have not seen them."
      operationId: confirmAuthenticatorApp
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TotpCodeRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecoveryCodes"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the code is wrong, or it took too long"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/second-factors/recovery-codes:
    post:
      summary: Get new recovery codes
      description: "Ten codes, each of which works once in place of a passkey or an\
        \ authenticator app. They are shown only in this response. The old ones stop\
        \ working."
      operationId: renewRecoveryCodes
      tags:
      - auth
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecoveryCodes"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: recent-sign-in-required; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                recent-sign-in-required:
                  $ref: "#/components/examples/RecentSignInRequired"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "409":
          $ref: "#/components/responses/NoSecondFactor"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/sessions:
    get:
      summary: "My open sessions, newest first"
      operationId: listSessions
      tags:
      - auth
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSessionView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: End all my sessions but this one
      operationId: endOtherSessions
      tags:
      - auth
      responses:
        "204":
          description: Ended
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/sessions/{id}:
    delete:
      summary: End one of my sessions
      operationId: endSession
      tags:
      - auth
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: Ended
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no open session of mine"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/auth/token:
    post:
      summary: Get an access token for a program
      description: "Send it as Authorization: Bearer. When it has expired, come back\
        \ for the next one."
      operationId: exchangeProgramToken
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProgramTokenRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProgramAccess"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/InvalidProgramToken"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/wallet:
    post:
      summary: Sign in with a wallet
      description: "The response is that of /auth/login. The first sign-in creates\
        \ the account of this address on this chain. A contract signs by ERC-1271\
        \ or ERC-6492, and its session ends after a day."
      operationId: signInWithWallet
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WalletSignInRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SignedIn"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/InvalidWalletSignature"
        "403":
          $ref: "#/components/responses/AccountSuspended"
        "410":
          $ref: "#/components/responses/SignInClosed"
          description: "sign-in-closed: the message was changed or used, has expired,\
            \ or lacks its cookie"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many signatures that are wrong or of\
            \ contracts"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: no node can check the signature of a contract"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auth/wallet/challenge:
    post:
      summary: Begin to sign in with a wallet
      description: "Sign the message by personal_sign. It works once, for a day, and\
        \ only with the cookie of this response."
      operationId: beginWalletSignIn
      tags:
      - auth
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WalletChallengeRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WalletChallenge"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the address is wrong, or this platform\
            \ does not read the chain"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/ballot-links:
    post:
      summary: Get an access token for one ballot
      description: "Takes the personal link of a mail about a vote, as often as needed\
        \ until the vote closes. This changes nothing."
      operationId: openBallotLink
      tags:
      - links
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BallotLinkRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BallotAccess"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/FullSignInRequired"
          description: "full-sign-in-required: the space requires it, or the account\
            \ has a second factor"
        "404":
          $ref: "#/components/responses/NotFound"
        "410":
          $ref: "#/components/responses/LinkClosed"
          description: "link-closed, with state: EXPIRED if the vote is over, else\
            \ REVOKED"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/chains:
    get:
      summary: The chains that the operator has named
      operationId: listChains
      tags:
      - spaces
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChainList"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/chains/{chainId}/tokens/{contract}:
    put:
      summary: Look up a token and find its holders
      description: "Holders are found in the background. A known token is read again,\
        \ at most once in the chain's leadSeconds."
      operationId: trackToken
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/ChainId"
      - $ref: "#/components/parameters/Contract"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Token"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such chain"
        "422":
          $ref: "#/components/responses/TokenRefused"
          description: "token-refused: no contract, no ERC-20 token or no usable supply"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many new tokens"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the nodes fail, or lack what reading needs"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: "A token, and the progress of finding its holders"
      operationId: getToken
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/ChainId"
      - $ref: "#/components/parameters/Contract"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Token"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such chain, or the token was not looked up"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/invitation-links/{token}:
    get:
      summary: What an open link is for
      description: Everyone who has the link may read this. It changes nothing.
      operationId: getInvitationLink
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/Token"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OwnInvitation"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no link that can still be used"
        default:
          $ref: "#/components/responses/OtherError"
    post:
      summary: Join a space by an open link
      description: "Also takes the token of a link from a mail, and joins with the\
        \ account that I am signed in to. People who were removed from the space need\
        \ an invitation of their own."
      operationId: joinByInvitationLink
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/Token"
      responses:
        "200":
          description: I was a member already
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "201":
          description: Joined
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: invitation-closed; joining-by-invitation; user-banned; already-member;
            takeover-waits; space-closed; space-limit-reached
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invitation-closed:
                  $ref: "#/components/examples/InvitationClosed"
                joining-by-invitation:
                  $ref: "#/components/examples/JoiningByInvitation"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                takeover-waits:
                  $ref: "#/components/examples/TakeoverWaits"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/letter-codes:
    post:
      summary: Get the link that the code of a letter stands for
      description: This changes nothing.
      operationId: redeemLetterCode
      tags:
      - links
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LetterCodeRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingLink"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no letter has this code"
        "410":
          $ref: "#/components/responses/LinkClosed"
          description: "link-closed: the letter was printed again, or the membership\
            \ has ended"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/links/{token}:
    post:
      summary: Use a link from a mail
      description: Does what the link is for. A link works once.
      operationId: useLink
      tags:
      - links
      parameters:
      - $ref: "#/components/parameters/Token"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LinkAnswers"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/UsedLink"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the new password cannot be used"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: "email-taken: another account has the address; already-member;\
            \ takeover-waits"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                email-taken:
                  $ref: "#/components/examples/EmailTaken"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                takeover-waits:
                  $ref: "#/components/examples/TakeoverWaits"
        "410":
          $ref: "#/components/responses/LinkClosed"
          description: "link-closed, with state and kind"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: hashing is overloaded"
        default:
          $ref: "#/components/responses/OtherError"
    get:
      summary: What a link from a mail is for
      description: This changes nothing.
      operationId: getLink
      tags:
      - links
      parameters:
      - $ref: "#/components/parameters/Token"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Link"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "410":
          $ref: "#/components/responses/LinkClosed"
          description: "link-closed, with state and kind"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meeting-links:
    post:
      summary: Get an access token for one meeting
      description: "Takes a personal link, as often as needed. A member with an address\
        \ is told of the first use of a letter's code. For 400 days after the minutes\
        \ are finished, the token reads them and the results."
      operationId: openMeetingLink
      tags:
      - links
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingLink"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingAccess"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/FullSignInRequired"
          description: "full-sign-in-required: the space requires it, or the account\
            \ has a second factor"
        "404":
          $ref: "#/components/responses/NotFound"
        "410":
          $ref: "#/components/responses/LinkClosed"
          description: "link-closed, with state: EXPIRED if the meeting is long over,\
            \ else REVOKED"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/operator/accounts:
    get:
      summary: "The accounts of the platform, newest first"
      description: "For operators. Without a filter, all accounts."
      operationId: listPlatformAccounts
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - description: The whole address
        example: ada@example.org
        name: email
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/Handle"
      - name: id
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/Limit"
      - schema:
          $ref: "#/components/schemas/AccountStatus"
        name: status
        in: query
      - description: "The whole address of a wallet, on any chain"
        name: wallet
        in: query
        schema:
          type: string
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PagePlatformAccount"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/accounts/{userId}/suspension:
    put:
      summary: Suspend an account
      description: "For operators. The person is signed out everywhere within seconds,\
        \ and their programs lose their access. The reason is told by mail, and to\
        \ who signs in with the right password. Suspending the account again changes\
        \ nothing; the first reason stays."
      operationId: suspendAccount
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/UserId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "200":
          description: Suspended
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformAccount"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: there is no such account, or it was closed"
        "409":
          $ref: "#/components/responses/UserIsOperator"
          description: "user-is-operator: dismiss the operator first"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Restore a suspended account
      description: "For operators. The person can sign in again, and is still a member\
        \ of their spaces. They have to create new tokens for their programs. Restoring\
        \ the account again changes nothing."
      operationId: restoreAccount
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/UserId"
      responses:
        "200":
          description: Restored
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformAccount"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: there is no such account, or it was closed"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/audit-log:
    get:
      summary: "What operators did, and who got which role in a space, newest first"
      description: "For operators. Entries are never changed, and deleted after 180\
        \ days."
      operationId: listAuditEntries
      tags:
      - operators
      parameters:
      - description: Only what this person did
        name: actorId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/Cursor"
      - description: "The earliest time, inclusive"
        example: 2026-12-24T18:00:00Z
        name: from
        in: query
        schema:
          type: string
      - schema:
          $ref: "#/components/schemas/AuditKind"
        name: kind
        in: query
      - $ref: "#/components/parameters/Limit"
      - description: Only what is about this space
        name: spaceId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      - description: "The latest time, exclusive"
        example: 2026-12-25T18:00:00Z
        name: until
        in: query
        schema:
          type: string
      - description: Only what is about this account
        name: userId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageAuditEntry"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/operators:
    get:
      summary: Who operates the platform
      description: For operators.
      operationId: listOperators
      tags:
      - operators
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Operators"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/operators/{userId}:
    delete:
      summary: Dismiss an operator
      description: "For operators, who can also dismiss themselves. It takes effect\
        \ at once. Doing it again changes nothing."
      operationId: dismissOperator
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/UserId"
      responses:
        "204":
          description: Dismissed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "409":
          description: "last-operator: appoint another one first; operator-by-configuration:\
            \ only a change of the configuration ends the role"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                last-operator:
                  $ref: "#/components/examples/LastOperator"
                operator-by-configuration:
                  $ref: "#/components/examples/OperatorByConfiguration"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Make a person an operator
      description: For operators. Doing it again changes nothing.
      operationId: appointOperator
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/UserId"
      responses:
        "200":
          description: The person was an operator already
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Operator"
        "201":
          description: Appointed
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Operator"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no active account has this id"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: there are as many operators as there can be"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/overview:
    get:
      summary: "The totals of the platform, and the state of its chains"
      description: For operators.
      operationId: getPlatformOverview
      tags:
      - operators
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformOverview"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/spaces:
    get:
      summary: "The spaces of the platform, newest first"
      description: "For operators. Private spaces too, but nothing of what happens\
        \ in them."
      operationId: listPlatformSpaces
      tags:
      - operators
      parameters:
      - description: "Only closed spaces, or only open ones"
        name: closed
        in: query
        schema:
          type: boolean
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - description: A part of the name or slug. Case and accents do not matter.
        name: q
        in: query
        schema:
          type: string
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PagePlatformSpace"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/spaces/{spaceId}:
    get:
      summary: "A space, also a private one"
      description: For operators.
      operationId: getPlatformSpace
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformSpace"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/spaces/{spaceId}/closure:
    delete:
      summary: Open a closed space again
      description: For operators. Opening it again changes nothing.
      operationId: reopenSpace
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: Open
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformSpace"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: an owner has changed the space just now.\
            \ Try again"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Close a space
      description: "For operators. The space can be read as before and shows the reason,\
        \ but gets no new members, invitations, proposals and comments. Votes that\
        \ were published before go on. Closing it again changes nothing; the first\
        \ reason stays."
      operationId: closeSpace
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReasonRequest"
        required: true
      responses:
        "200":
          description: Closed
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformSpace"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: an owner has changed the space just now.\
            \ Try again"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/spaces/{spaceId}/limits:
    put:
      summary: Set the limits of a space
      description: For operators. They hold from now on.
      operationId: setSpaceLimits
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LimitsRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceLimits"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: the limits have changed since they were\
            \ read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: send If-Match"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: The limits of a space
      description: For operators. The ETag names their version. Send it as If-Match
        to change them.
      operationId: getSpaceLimits
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceLimits"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/operator/spaces/{spaceId}/listing:
    put:
      summary: "Feature a space, or mark it as official"
      description: "For operators. A token has one official space, and the platform\
        \ one ORGANISATION: the previous one loses its mark."
      operationId: setSpaceListing
      tags:
      - operators
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ListingRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PlatformSpace"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "404":
          $ref: "#/components/responses/NotFound"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: an owner has changed the space just now.\
            \ Try again"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/showcase:
    get:
      summary: The spaces on the start page
      description: "Up to six public spaces: the operator's choice, or else the largest."
      operationId: getShowcase
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Showcase"
        "304":
          description: Not changed since the version in If-None-Match
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/space-templates:
    get:
      summary: The templates for new spaces
      description: Each choice of a template is explained in a sentence.
      operationId: listSpaceTemplates
      tags:
      - spaces
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceTemplates"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces:
    get:
      summary: "The public spaces, newest first or by rank"
      description: "With q, only those whose name contains it."
      operationId: listSpaces
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - description: A part of the name. Case and accents do not matter.
        name: q
        in: query
        schema:
          type: string
      - description: "Lists the operator's choice first, then the largest"
        name: ranked
        in: query
        schema:
          type: boolean
      - description: "Only the spaces of the token with this address, on any chain"
        name: token
        in: query
        schema:
          type: string
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageSpaceView"
        "304":
          description: Not changed since the version in If-None-Match
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
    post:
      summary: Create a space
      description: I become its owner with weight 1. A template chooses who may join
        and how votes are decided. Safe to repeat with the same Idempotency-Key.
      operationId: createSpace
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateSpaceRequest"
        required: true
      responses:
        "201":
          description: The space
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Space"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "409":
          description: slug-taken; not-in-token-space
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                slug-taken:
                  $ref: "#/components/examples/SlugTaken"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: idempotency-key-reused; token-refused
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                idempotency-key-reused:
                  $ref: "#/components/examples/IdempotencyKeyReused"
                token-refused:
                  $ref: "#/components/examples/TokenRefused"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}:
    patch:
      summary: Change a space
      description: For its owners and admins.
      operationId: editSpace
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SpaceChange"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Space"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          description: "not-in-token-space; weights-do-not-fit: the decimals cannot\
            \ hold a weight; weight-decimals-in-use: a published proposal depends\
            \ on the present ones"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
                weights-do-not-fit:
                  $ref: "#/components/examples/WeightsDoNotFit"
                weight-decimals-in-use:
                  $ref: "#/components/examples/WeightDecimalsInUse"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: the space has changed since it was read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: send If-Match"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the proposals cannot be checked before the decimals\
            \ change"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: A space
      description: The ETag names its version. Send it as If-Match to change the space.
      operationId: getSpace
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Space"
        "304":
          description: Not changed since the version in If-None-Match
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/addressless-members:
    post:
      summary: Add a member without an address of their own
      description: "The person is a member at once, and cannot sign in. They vote\
        \ on paper, with the code of a letter, or with links that go to a shared address."
      operationId: addAddresslessMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddresslessMemberRequest"
        required: true
      responses:
        "201":
          description: The new member
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member without\
            \ an address"
        "409":
          description: space-closed; space-limit-reached; not-in-token-space
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/addressless-members/{userId}:
    delete:
      summary: Close the account of such a member
      description: "Ends the membership, and erases name and address. Ballots stay.\
        \ It works for a former member too."
      operationId: eraseAddresslessMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      responses:
        "204":
          description: Erased
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member without\
            \ an address"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the account is suspended"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: The name and shared address of such a member
      operationId: getAddresslessMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AddresslessDetails"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member without\
            \ an address"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Correct the name and shared address of such a member
      description: "Another address ends the links that were mailed to the old one,\
        \ whose reader then cannot take the membership over."
      operationId: correctAddresslessMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddresslessDetails"
        required: true
      responses:
        "204":
          description: Corrected
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member without\
            \ an address"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/addressless-members/{userId}/address:
    put:
      summary: Enter an address of their own for a member without one
      description: The address gets an invitation and the member's mails. Whoever
        proves it takes over the membership with its history. The log of the space
        tells of both steps.
      operationId: inviteAddresslessMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OwnAddressRequest"
        required: true
      responses:
        "204":
          description: Invited
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member without\
            \ an address"
        "409":
          description: already-invited; already-member; user-banned; space-closed;
            space-limit-reached
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                already-invited:
                  $ref: "#/components/examples/AlreadyInvited"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many mails today"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/bans:
    get:
      summary: "Who is banned from a space, oldest first"
      description: For owners and admins.
      operationId: listBans
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageBanView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Ban a person from a space
      description: "For owners, and for admins if the person is no owner, admin or\
        \ guardian. A member is removed. The person is told the reason, and cannot\
        \ join, ask to join or be invited until the ban is lifted."
      operationId: banUser
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BanRequest"
        required: true
      responses:
        "200":
          description: The person was banned already; the first reason stays
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Ban"
        "201":
          description: Banned
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Ban"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this, or it is me"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such user"
        "409":
          $ref: "#/components/responses/LastOwner"
          description: "last-owner: name another owner first"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/bans/{userId}:
    delete:
      summary: Lift a ban
      description: "For owners and admins. The person can be invited again, or ask\
        \ to join. Lifting it again changes nothing."
      operationId: liftBan
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      responses:
        "204":
          description: Lifted
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such person\
            \ in it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/changes:
    get:
      summary: "Who changed which weight, role or rule of a space, newest first"
      operationId: listChanges
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Cursor"
      - schema:
          $ref: "#/components/schemas/ChangeKind"
        name: kind
        in: query
      - $ref: "#/components/parameters/Limit"
      - description: Only the weights and roles of this person
        name: userId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ChangeEntryPage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/delegates:
    get:
      summary: The delegates who receive the most weight
      operationId: listDelegates
      tags:
      - delegations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - name: limit
        in: query
        schema:
          type: integer
          format: int32
          default: 50
          maximum: 200
          minimum: 1
      - description: For this proposal
        name: proposalId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      - description: For proposals with this label
        name: topic
        in: query
        schema:
          type: string
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DelegateList"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/delegates/{userId}:
    get:
      summary: The weight that one delegate receives
      description: "Counts the delegations for the whole space. Without any, the numbers\
        \ are 0."
      operationId: getDelegate
      tags:
      - delegations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Delegate"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/delegations:
    put:
      summary: Delegate my weight
      description: "Replaces all my delegations for one scope: the space, a topic\
        \ (a label of proposals) or one proposal. The narrowest scope counts. The\
        \ change affects votes that start later. If I vote myself, my own weight counts\
        \ for my ballot, even if a delegate has voted before."
      operationId: setDelegations
      tags:
      - delegations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PutDelegationsRequest"
        required: true
      responses:
        "200":
          description: All my delegations in this space
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Delegations"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: for example more than my whole weight,\
            \ or a delegate named twice"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not a member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          description: too-many-delegations; not-in-token-space
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                too-many-delegations:
                  $ref: "#/components/examples/TooManyDelegations"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/DelegateNotAMember"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: My current delegations in a space
      operationId: listDelegations
      tags:
      - delegations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Delegations"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/delegations/{delegateId}:
    delete:
      summary: Take back my weight from a delegate
      description: The change affects votes that start later. Repeating it changes
        nothing.
      operationId: removeDelegation
      tags:
      - delegations
      parameters:
      - name: delegateId
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "204":
          description: Taken back
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/electorate:
    get:
      summary: How many people could vote if a vote began now
      description: "For members. It has numbers only: no names and no addresses."
      operationId: previewElectorate
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ElectorateSize"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only members may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/holders:
    get:
      summary: The 20 largest holders in a token space
      description: Includes those without a vote. Empty until the holders are found.
      operationId: listLargestHolders
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceHolderList"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such token space"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/holders/{address}:
    get:
      summary: The weight and the delegate of an address in a token space
      description: "From the newest reading, which is renewed daily and for each vote."
      operationId: getSpaceHolder
      tags:
      - spaces
      parameters:
      - name: address
        in: path
        required: true
        schema:
          type: string
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceHolder"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such token space"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the holders are not found yet"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/invitation-lists:
    post:
      summary: Invite many people at once
      description: "For owners, and for admins if they may give each of the roles.\
        \ Takes up to 5,000 people. If a row is not valid or something is ambiguous,\
        \ no invitation is sent. A list that is sent again invites only those who\
        \ are new in it. The body is CSV with any usual separator and encoding, XLSX,\
        \ ODS, vCard, or addresses as mail programs list them. Headers and content\
        \ tell what the columns hold. Titles, totals and hidden rows are left out.\
        \ See docs/lists.md."
      operationId: inviteList
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Addressless"
      - $ref: "#/components/parameters/Column"
      - $ref: "#/components/parameters/ConfirmRoles"
      - $ref: "#/components/parameters/DecimalMark"
      - $ref: "#/components/parameters/Encoding"
      - $ref: "#/components/parameters/Group"
      - $ref: "#/components/parameters/Guess"
      - $ref: "#/components/parameters/Repeated"
      - $ref: "#/components/parameters/Rounded"
      - $ref: "#/components/parameters/Sheet"
      - $ref: "#/components/parameters/SkipInvalid"
      - $ref: "#/components/parameters/Update"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          text/csv:
            example: |
              email,role,weight
              ada@example.org,AUTHOR,1
              charles@example.org,,
            schema:
              type: string
          application/octet-stream:
            schema:
              type: string
              format: binary
          application/json:
            schema:
              $ref: "#/components/schemas/InvitationListRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/InvitationList"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: each error names its line, or the parameter\
            \ that is needed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          description: space-closed; space-limit-reached; state-conflict; not-in-token-space
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
          description: "payload-too-large: the list is over a limit"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many mails today"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: other large lists are being read"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/invitation-lists/preview:
    post:
      summary: See whom a list would invite
      description: "Takes the same body and parameters as inviting, and changes nothing."
      operationId: previewInvitationList
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Addressless"
      - $ref: "#/components/parameters/Column"
      - $ref: "#/components/parameters/ConfirmRoles"
      - $ref: "#/components/parameters/DecimalMark"
      - $ref: "#/components/parameters/Encoding"
      - $ref: "#/components/parameters/Group"
      - $ref: "#/components/parameters/Guess"
      - $ref: "#/components/parameters/Repeated"
      - $ref: "#/components/parameters/Rounded"
      - $ref: "#/components/parameters/Rows"
      - $ref: "#/components/parameters/Sheet"
      - $ref: "#/components/parameters/SkipInvalid"
      - $ref: "#/components/parameters/Update"
      requestBody:
        content:
          text/csv:
            example: |
              email,role,weight
              ada@example.org,AUTHOR,1
              charles@example.org,,
            schema:
              type: string
          application/octet-stream:
            schema:
              type: string
              format: binary
          application/json:
            schema:
              $ref: "#/components/schemas/InvitationListRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ListPreview"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the file cannot be read"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          $ref: "#/components/responses/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
          description: "payload-too-large: the list is over a limit"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: other large lists are being read"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/invitations:
    get:
      summary: "The invitations of a space, newest first"
      description: For owners and admins. Also tells how many there are in each state.
      operationId: listInvitations
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - description: Only invitations in this state
        schema:
          $ref: "#/components/schemas/InvitationState"
        name: state
        in: query
      - description: "With true, only invitations that have a mailProblem"
        name: undelivered
        in: query
        schema:
          type: boolean
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageInvitationView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: "Invite a person, or make an open link"
      description: "For owners and admins. Admins can only offer the roles MODERATOR,\
        \ AUTHOR and MEMBER. The person becomes a member by accepting, in the app\
        \ or by the link in the mail about it. Accounts without a confirmed address\
        \ get no mail. A person has one invitation: a later one replaces it. It ends\
        \ when its sender can no longer give its role, and when the person joins in\
        \ another way or is banned."
      operationId: createInvitation
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/InviteRequest"
        required: true
      responses:
        "200":
          description: The same invitation is pending already; nothing was sent
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
        "201":
          description: Invited
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such user"
        "409":
          description: already-member; user-banned; space-closed; space-limit-reached;
            not-in-token-space
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many mails today"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/invitations/resend:
    post:
      summary: Send all pending invitations again
      description: "For owners, and for admins as far as they may offer the roles.\
        \ Those that were sent in the last ten minutes are left out, and so are open\
        \ links. Sends up to 5,000, and no more than the space may send in a day.\
        \ Repeat the request until the response says 0."
      operationId: resendAllInvitations
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResentInvitations"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          $ref: "#/components/responses/SpaceClosed"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: the space may send no more today"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/invitations/{invitationId}:
    delete:
      summary: Revoke an invitation
      description: For owners and admins. Revoking it again changes nothing.
      operationId: revokeInvitation
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/InvitationId"
      responses:
        "204":
          description: Revoked
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such invitation"
        "409":
          $ref: "#/components/responses/InvitationClosed"
          description: "invitation-closed: it was answered"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/invitations/{invitationId}/correct:
    post:
      summary: Correct the address of an invitation
      description: "For owners and admins. Replaces a pending or expired invitation\
        \ by one to this address, which keeps its place in running votes. The old\
        \ link stops working. The log of the space tells of it, and so does the public\
        \ log of each vote in which the place is taken."
      operationId: correctInvitation
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/InvitationId"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddressCorrectionRequest"
        required: true
      responses:
        "200":
          description: It has this address already; nothing was sent
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
        "201":
          description: The new invitation
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such invitation"
        "409":
          description: "already-invited; already-member; user-banned; invitation-closed;\
            \ space-closed; space-limit-reached; state-conflict: it has no address"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                already-invited:
                  $ref: "#/components/examples/AlreadyInvited"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                invitation-closed:
                  $ref: "#/components/examples/InvitationClosed"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many mails today"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/invitations/{invitationId}/resend:
    post:
      summary: Send an invitation again
      description: "For owners and admins. It can be accepted as long as after it\
        \ was first sent, also if it has expired meanwhile. Links in earlier mails\
        \ stop working."
      operationId: resendInvitation
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/InvitationId"
      responses:
        "200":
          description: Sent again
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such invitation"
        "409":
          description: "invitation-closed: it was answered or revoked, or has ended;\
            \ space-closed; space-limit-reached"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invitation-closed:
                  $ref: "#/components/examples/InvitationClosed"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: it was sent a few minutes ago"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/join:
    post:
      summary: Join a space
      description: "I become a member with weight 1, or with the role and weight of\
        \ my invitation. Who had weight 0 before gets 0 again, and so does everyone\
        \ in a space with joinWithoutWeight. Joining again changes nothing."
      operationId: joinSpace
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: I was a member already
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "201":
          description: Joined
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see. The owners of a private\
            \ space add its members"
        "409":
          description: "joining-by-request; joining-by-invitation: the space does\
            \ not let everyone join; user-banned; space-closed; space-limit-reached;\
            \ takeover-waits"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                joining-by-request:
                  $ref: "#/components/examples/JoiningByRequest"
                joining-by-invitation:
                  $ref: "#/components/examples/JoiningByInvitation"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                takeover-waits:
                  $ref: "#/components/examples/TakeoverWaits"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/join-requests:
    get:
      summary: "Who waits to join a space, oldest first"
      description: For owners and admins.
      operationId: listJoinRequests
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageJoinRequestView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Ask to join a space
      description: "For spaces whose joining is REQUEST, and for people who were removed\
        \ from an open one. Its owners and admins decide. Asking again changes nothing."
      operationId: createJoinRequest
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AskRequest"
        required: true
      responses:
        "200":
          description: My earlier request waits for a decision
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JoinRequest"
        "201":
          description: Asked
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/JoinRequest"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          description: "already-member; user-banned; joining-by-invitation; space-closed;\
            \ state-conflict: everyone can join at once"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                joining-by-invitation:
                  $ref: "#/components/examples/JoiningByInvitation"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/join-requests/me:
    delete:
      summary: Withdraw my request to join
      description: Withdrawing it again changes nothing.
      operationId: withdrawJoinRequest
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "204":
          description: Withdrawn
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/join-requests/{userId}/admit:
    post:
      summary: Admit a person who has asked to join
      description: "For owners and admins. Admins can only give the roles MODERATOR,\
        \ AUTHOR and MEMBER."
      operationId: admitJoinRequest
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AdmitRequest"
        required: true
      responses:
        "200":
          description: The person was admitted before; their role and weight stay
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "201":
          description: Admitted
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such request"
        "409":
          description: "space-closed; space-limit-reached; already-member: the space\
            \ keeps a membership for their address; not-in-token-space"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/join-requests/{userId}/refuse:
    post:
      summary: Refuse a person who has asked to join
      description: "For owners and admins. The person can ask again. To prevent it,\
        \ ban them."
      operationId: refuseJoinRequest
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      responses:
        "204":
          description: Refused
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such request"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/leave:
    post:
      summary: Leave a space
      description: My weight is 0 from now on. Leaving again changes nothing.
      operationId: leaveSpace
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      responses:
        "204":
          description: Left
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          $ref: "#/components/responses/LastOwner"
          description: "last-owner: name another owner first"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/meetings/{meetingId}/admissions:
    post:
      summary: "Make an invitee a member, to check them in or to enter a proxy"
      description: "The member gets the weight of the invitation and its place in\
        \ running votes. An invited account joins as itself. Others become members\
        \ without an address, whose invitation still works: it takes the membership\
        \ over. If the invitation was accepted before, the answer has that member."
      operationId: admitInvitee
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/MeetingId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DeskAdmissionRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners, admins and the officers of the meeting\
            \ may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, meeting or invitation that I may\
            \ see"
        "409":
          description: "invitation-closed; space-closed; space-limit-reached; state-conflict:\
            \ the notice is not sent, the meeting is over, or it is a rehearsal"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invitation-closed:
                  $ref: "#/components/examples/InvitationClosed"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/meetings/{meetingId}/letter-codes:
    post:
      summary: Get the codes for the letters of a meeting
      description: "For owners, admins, the chair and the secretary. A code does what\
        \ the link to the meeting does. Members who can sign in get none, and are\
        \ left out. Each code is in the log of the space."
      operationId: issueLetterCodes
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/MeetingId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LetterCodesRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LetterCodes"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role and office do not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space or meeting that I may see"
        "409":
          description: "letter-code-exists; space-closed; state-conflict: the notice\
            \ is not sent, the meeting is over, or it is a rehearsal"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                letter-code-exists:
                  $ref: "#/components/examples/LetterCodeExists"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: How many codes were printed and used
      description: For members.
      operationId: countLetterCodes
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/MeetingId"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LetterCodeCounts"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role and office do not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space or meeting that I may see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/meetings/{meetingId}/register:
    get:
      summary: "The members and invitees, for the officers of a meeting"
      description: "A page has up to 1,000 members, sorted by id. The last page has\
        \ the invitees too."
      operationId: getRegister
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/MeetingId"
      - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Register"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners, admins and the officers of the meeting\
            \ may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, meeting or invitation that I may\
            \ see"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/members:
    get:
      summary: "The members of a space, by id"
      description: "With q, only those whose name or handle contains it."
      operationId: listMembers
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - description: A part of the name or handle. Case and accents do not matter.
        name: q
        in: query
        schema:
          type: string
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMemberView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/members/export:
    get:
      summary: "All members of a space as a table, for spreadsheets"
      description: "With roles, weights as amounts such as 12.5, and since when they\
        \ are members, sorted by id. Owners and admins also get the addresses that\
        \ members have confirmed, and their numbers and postal addresses if the space\
        \ keeps any. The CSV can be changed and sent to /spaces/{idOrSlug}/weights.\
        \ The SHA-256 of the file follows it in the trailer Repr-Digest. In CSV, an\
        \ apostrophe is put before text that a spreadsheet would calculate."
      operationId: exportMembers
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Format"
      responses:
        "200":
          description: The file
          content:
            text/csv:
              schema:
                type: string
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: format"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/members/export/checksum:
    get:
      summary: The SHA-256 of the exported members
      description: "A line for `sha256sum --check`. It stays the same until a member\
        \ changes. Owners and admins get another one than other callers, because their\
        \ file has addresses."
      operationId: membersChecksum
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Format"
      responses:
        "200":
          description: The checksum and the name of the file
          content:
            text/plain:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: format"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/members/{userId}:
    put:
      summary: Set the role and weight of a member
      description: "For owners and admins. Admins can only give and change the roles\
        \ MODERATOR, AUTHOR and MEMBER, and not their own. A user who never was a\
        \ member becomes one. One who has left, was removed or has declined an invitation\
        \ gets an invitation instead. The weight counts from now on."
      operationId: setMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PutMemberRequest"
        required: true
      responses:
        "200":
          description: Changed
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "201":
          description: Added
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "202":
          description: "Invited: the user becomes a member by accepting"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Invitation"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such user"
        "409":
          description: "member-without-address; last-owner: name another owner first;\
            \ user-banned: lift the ban first; already-member: the space keeps a membership\
            \ for their address; space-closed; space-limit-reached; not-in-token-space"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                member-without-address:
                  $ref: "#/components/examples/MemberWithoutAddress"
                last-owner:
                  $ref: "#/components/examples/LastOwner"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Remove a member
      description: "For owners, and for admins if the member is a MODERATOR, AUTHOR\
        \ or MEMBER. The weight is 0 from now on. The person is told the reason, and\
        \ comes back only by an invitation or a request that is admitted. Removing\
        \ them again changes nothing."
      operationId: removeMember
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RemovalRequest"
        required: true
      responses:
        "204":
          description: Removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: my role does not allow this, or it is me. To go,\
            \ leave"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space that I may see, or no such member"
        "409":
          $ref: "#/components/responses/LastOwner"
          description: "last-owner: name another owner first"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/overview:
    get:
      summary: A space with its settings and my membership
      operationId: getSpaceOverview
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceOverview"
        "304":
          description: "Unchanged: If-None-Match has its ETag"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/power/{userId}:
    get:
      summary: "The weight of a member in a space, and its reasons"
      description: "In a token space it is the weight in the newest reading, without\
        \ reasons."
      operationId: getVotingPower
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/UserId"
      - description: An instant in the past. By default it is now
        example: 2026-02-28T12:00:00Z
        name: at
        in: query
        schema:
          type: string
      - name: explain
        in: query
        schema:
          type: boolean
      - description: "The proposal that the weight is for. Delegations for this proposal\
          \ alone count too. Give its labels as topic, otherwise delegations for a\
          \ topic do not count"
        name: proposalId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      - description: "A label of the proposal that the weight is for. Repeat the parameter\
          \ for each label, in the order of the proposal: the first label with a delegation\
          \ counts. Labels must be given even if proposalId is, because another service\
          \ stores them"
        name: topic
        in: query
        schema:
          type: array
          maxItems: 10
          items:
            type: string
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Power"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the time cannot be read or has not passed"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          $ref: "#/components/responses/NotInTokenSpace"
          description: "not-in-token-space: a time is given"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/spaces/{idOrSlug}/register/{personId}:
    get:
      summary: The number and postal address of a member or invitee
      description: "The id is that of a member, or of an invitation."
      operationId: getMemberDetails
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/PersonId"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MemberDetails"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member or invitation"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    patch:
      summary: Change the number and postal address of a member or invitee
      description: "A missing field stays as it is, and an empty text removes it.\
        \ An invitee keeps both as a member."
      operationId: changeMemberDetails
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/PersonId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MemberDetails"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MemberDetails"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such member or invitation"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/settings:
    get:
      summary: The governance settings of a space
      description: Older versions can still be read. The ETag names the version.
      operationId: getSpaceSettings
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - name: version
        in: query
        schema:
          type: integer
          format: int64
          minimum: 0
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceSettingsVersion"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see, or no such version"
        default:
          $ref: "#/components/responses/OtherError"
    put:
      summary: Change the governance settings of a space
      description: "For its owners and admins, unless only proposals may change the\
        \ settings. Published proposals keep the settings that were valid at that\
        \ time."
      operationId: setSpaceSettings
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SpaceSettings"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SpaceSettingsVersion"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          description: "settings-by-proposal-only; settings-unusable: no member could\
            \ publish a proposal with them"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                settings-by-proposal-only:
                  $ref: "#/components/examples/SettingsByProposalOnly"
                settings-unusable:
                  $ref: "#/components/examples/SettingsUnusable"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: the settings have changed since they\
            \ were read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: send If-Match"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/weights:
    post:
      summary: Set many weights at once
      description: "For owners, and for admins if they may set each of the weights.\
        \ Takes up to 50,000 members. If a row is not valid or something is ambiguous,\
        \ nothing is imported. Every row must name a member, and an address counts\
        \ only if the member has confirmed it. A list has weights as people read them,\
        \ such as 12.5. JSON has whole numbers of the smallest unit. The body is CSV\
        \ with any usual separator and encoding, XLSX, ODS, vCard, or addresses as\
        \ mail programs list them. Headers and content tell what the columns hold.\
        \ Titles, totals and hidden rows are left out. See docs/lists.md."
      operationId: importWeights
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Addressless"
      - $ref: "#/components/parameters/Column"
      - $ref: "#/components/parameters/ConfirmRoles"
      - $ref: "#/components/parameters/DecimalMark"
      - $ref: "#/components/parameters/Encoding"
      - $ref: "#/components/parameters/Group"
      - $ref: "#/components/parameters/Guess"
      - $ref: "#/components/parameters/Repeated"
      - $ref: "#/components/parameters/Rounded"
      - $ref: "#/components/parameters/Sheet"
      - $ref: "#/components/parameters/SkipInvalid"
      - $ref: "#/components/parameters/Update"
      - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        content:
          text/csv:
            example: |
              handle,weight
              ada,250
              charles,100
            schema:
              type: string
          application/octet-stream:
            schema:
              type: string
              format: binary
          application/json:
            schema:
              type: array
              maxItems: 50000
              items:
                $ref: "#/components/schemas/WeightItem"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WeightImport"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: each error names its line, or the parameter\
            \ that is needed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          description: "state-conflict: the decimals of the space have just changed;\
            \ not-in-token-space"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                not-in-token-space:
                  $ref: "#/components/examples/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
          description: "payload-too-large: the list is over a limit"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/IdempotencyKeyReused"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: other large lists are being read"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{idOrSlug}/weights/preview:
    post:
      summary: See which weights a list would change
      description: "Takes the same list and parameters as setting them, and changes\
        \ nothing."
      operationId: previewWeightImport
      tags:
      - spaces
      parameters:
      - $ref: "#/components/parameters/IdOrSlug"
      - $ref: "#/components/parameters/Addressless"
      - $ref: "#/components/parameters/Column"
      - $ref: "#/components/parameters/ConfirmRoles"
      - $ref: "#/components/parameters/DecimalMark"
      - $ref: "#/components/parameters/Encoding"
      - $ref: "#/components/parameters/Group"
      - $ref: "#/components/parameters/Guess"
      - $ref: "#/components/parameters/Repeated"
      - $ref: "#/components/parameters/Rounded"
      - $ref: "#/components/parameters/Rows"
      - $ref: "#/components/parameters/Sheet"
      - $ref: "#/components/parameters/SkipInvalid"
      - $ref: "#/components/parameters/Update"
      requestBody:
        content:
          text/csv:
            example: |
              handle,weight
              ada,250
              charles,100
            schema:
              type: string
          application/octet-stream:
            schema:
              type: string
              format: binary
          application/json:
            schema:
              $ref: "#/components/schemas/WeightListRequest"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ListPreview"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the file cannot be read"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only owners and admins may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no space that I may see"
        "409":
          $ref: "#/components/responses/NotInTokenSpace"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
          description: "payload-too-large: the list is over a limit"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: other large lists are being read"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users:
    get:
      summary: Find people by handle or by ids
      description: Send either handle or up to 100 times id. People who are not found
        are left out of the list.
      operationId: findUsers
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/Handle"
      - description: The id of an account. Repeat the parameter for each
        name: id
        in: query
        schema:
          type: array
          maxItems: 100
          items:
            type: string
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/People"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/users/me:
    patch:
      summary: Change my profile
      operationId: editMyProfile
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProfileChange"
        required: true
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Account"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the account was closed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: the profile has changed since it was\
            \ read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: send If-Match"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: My profile
      description: The ETag names its version. Send it as If-Match to change the profile.
      operationId: getMyProfile
      tags:
      - users
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Account"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the account was closed"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Close my account
      description: "This cannot be undone. Handle, name and address are replaced,\
        \ all sessions end, and the weight in every space becomes 0 from now on. Ballots\
        \ that were cast before still count. A wallet that signs in again gets an\
        \ account with the same id."
      operationId: closeMyAccount
      tags:
      - users
      responses:
        "204":
          description: Closed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the account was closed before"
        "409":
          $ref: "#/components/responses/LastOwner"
          description: "last-owner: hand over your spaces first"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/data:
    get:
      summary: All my data as one ZIP file
      description: "JSON files with my account, memberships, proposals, comments,\
        \ votes and notifications, and a text that explains them. If something cannot\
        \ be read completely, the connection breaks and the file cannot be opened.\
        \ Programs with a token of their own cannot download it."
      operationId: downloadMyData
      tags:
      - users
      responses:
        "200":
          description: The file
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: the token of a program"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the account was closed"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: wait before the next one"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: a part of my data cannot be read at the moment"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/email:
    put:
      summary: Change my e-mail address
      description: "The new address gets a link, and is yours once you have used it.\
        \ Then both addresses get a mail. For seven days, a link in the mail to the\
        \ old one takes the change back."
      operationId: changeMyEmail
      tags:
      - users
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ChangeAddressRequest"
        required: true
      responses:
        "202":
          description: The link will be sent
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: wrong-password; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                wrong-password:
                  $ref: "#/components/examples/WrongPassword"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures or mails, or overload"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/email/confirmation:
    post:
      summary: Send me another mail to confirm my address
      description: A new account gets the first mail by itself. The link in the last
        mail is the one that works.
      operationId: resendEmailConfirmation
      tags:
      - users
      responses:
        "202":
          description: The mail will be sent
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the address is confirmed, or you have none"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: the address has got too many mails lately"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/email/notifications:
    put:
      summary: Get the notifications of my wallet's account by mail
      description: "Needs a sign-in in the last ten minutes. The address gets a link,\
        \ and notifications once you have used it. No one can sign in or vote by it.\
        \ Other accounts may have the same address."
      operationId: setNotificationEmail
      tags:
      - users
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NotificationAddressRequest"
        required: true
      responses:
        "202":
          description: The link will be sent
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/RecentSignInRequired"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the account has no wallet"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: the address has got too many mails lately"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Remove the e-mail address of my wallet's account
      description: Needs a sign-in in the last ten minutes. Can be repeated.
      operationId: removeNotificationEmail
      tags:
      - users
      responses:
        "204":
          description: Removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/RecentSignInRequired"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the account has no wallet"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/identities:
    get:
      summary: "My identities at the provider, newest first"
      description: "All of them are on one page: an account has at most ten."
      operationId: listMyIdentities
      tags:
      - users
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageIdentityView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Add an identity at the provider to my account
      description: "From then on I can sign in with it. Begin at /auth/oidc/begin,\
        \ sign in at the provider, and send the code and the state of the address\
        \ that you come back to, with the cookie. Do not press the button on that\
        \ page. Setting a forgotten password anew removes the identities that were\
        \ added in this way."
      operationId: addIdentity
      tags:
      - users
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LinkIdentityRequest"
        required: true
      responses:
        "201":
          description: The identity
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Identity"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          description: "unauthenticated; identity-not-proved: the provider refuses\
            \ the code"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                unauthenticated:
                  $ref: "#/components/examples/Unauthenticated"
                identity-not-proved:
                  $ref: "#/components/examples/IdentityNotProved"
        "403":
          description: wrong-password; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                wrong-password:
                  $ref: "#/components/examples/WrongPassword"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: there is no provider"
        "409":
          description: "identity-taken; state-conflict: you have too many identities"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                identity-taken:
                  $ref: "#/components/examples/IdentityTaken"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "410":
          $ref: "#/components/responses/SignInClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures, or overload"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the provider does not answer"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/identities/{id}:
    delete:
      summary: Remove an identity at the provider from my account
      operationId: removeIdentity
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: Removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no identity of mine"
        "409":
          $ref: "#/components/responses/LastSignInMethod"
          description: "last-sign-in-method: you could not sign in any more"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/invitations:
    get:
      summary: "The invitations that I can accept, newest first"
      description: Those for my e-mail address are there once I have confirmed it.
      operationId: listMyInvitations
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOwnInvitationView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/invitations/{invitationId}/accept:
    post:
      summary: Accept an invitation
      description: I become a member with the role and weight of the invitation. Accepting
        again changes nothing.
      operationId: acceptInvitation
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/InvitationId"
      responses:
        "200":
          description: I was a member already; my role and weight stay
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "201":
          description: Joined
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Member"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no invitation of mine"
        "409":
          description: invitation-closed; user-banned; space-closed; space-limit-reached;
            already-member; takeover-waits
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invitation-closed:
                  $ref: "#/components/examples/InvitationClosed"
                user-banned:
                  $ref: "#/components/examples/UserBanned"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                space-limit-reached:
                  $ref: "#/components/examples/SpaceLimitReached"
                already-member:
                  $ref: "#/components/examples/AlreadyMember"
                takeover-waits:
                  $ref: "#/components/examples/TakeoverWaits"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/invitations/{invitationId}/decline:
    post:
      summary: Decline an invitation
      description: "After that, owners can invite me again but not simply add me.\
        \ Declining again changes nothing."
      operationId: declineInvitation
      tags:
      - invitations
      parameters:
      - $ref: "#/components/parameters/InvitationId"
      responses:
        "204":
          description: Declined
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no invitation of mine"
        "409":
          $ref: "#/components/responses/InvitationClosed"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/spaces:
    get:
      summary: "My spaces, newest first"
      description: "With my role and weight in each. Without a limit, a page has 100\
        \ spaces, so that most people need one call."
      operationId: listMySpaces
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOwnSpaceView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/tokens:
    get:
      summary: "The tokens of my programs, newest first"
      operationId: listProgramTokens
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageProgramTokenView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Create a token for a program
      description: "The token is shown only in this response. The program exchanges\
        \ it at /auth/token. If the response is lost, revoke the token and create\
        \ another."
      operationId: createProgramToken
      tags:
      - users
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateTokenRequest"
        required: true
      responses:
        "201":
          description: "The token, with its secret"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NewProgramToken"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: wrong-password; wallet-only
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                wrong-password:
                  $ref: "#/components/examples/WrongPassword"
                wallet-only:
                  $ref: "#/components/examples/WalletOnly"
        "409":
          $ref: "#/components/responses/TooManyProgramTokens"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many failures, or overload"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/tokens/{id}:
    delete:
      summary: Revoke a token
      description: The program loses its access within seconds.
      operationId: revokeProgramToken
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: Revoked
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no valid token of mine"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/{id}:
    get:
      summary: The public profile of a user
      operationId: getUser
      tags:
      - users
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicAccount"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
info:
  title: "REChain DAO: users and spaces"
  version: "1"
  description: "Accounts, sign-in, spaces, members and their voting weights. A query\
    \ parameter that a route does not know, and a filter without a value, are refused\
    \ with 400."
