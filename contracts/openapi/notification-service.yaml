# Generated from the service's code; contracts/README.md says how. Do not edit.
---
openapi: 3.1.0
components:
  schemas:
    AdminTurnout:
      type: object
      required:
      - voters
      - ballots
      - totalWeight
      - castWeight
      - remindedAt
      - remindableAt
      properties:
        voters:
          type: integer
          format: int64
          description: How many people can vote.
        ballots:
          type: integer
          format: int64
          description: How many of them have.
        totalWeight:
          type: string
          examples:
          - "1731"
          description: The weight of all who can vote.
        castWeight:
          type: string
          examples:
          - "1250"
          description: "The weight of all ballots, with delegated weight."
        remindedAt:
          type:
          - string
          - "null"
          description: "When the last reminder was sent, by the clock or by an admin."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        remindableAt:
          type:
          - string
          - "null"
          description: From when on an admin can send a reminder; null if not while
            the vote is open.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    ChangedValue:
      type: object
      required:
      - before
      - after
      description: "Roles, or weights as decimal numbers such as 1250.5."
      properties:
        before:
          type: string
        after:
          type: string
    DeliveryState:
      type: string
      enum:
      - WAITING
      - DONE
      - FAILED
    Instant:
      type: string
      format: date-time
      examples:
      - 2022-03-10T16:15:50Z
    MailQueue:
      type: object
      required:
      - waiting
      - oldestAt
      - paused
      properties:
        waiting:
          type: integer
          format: int64
          description: How many mails are not sent yet
        oldestAt:
          description: When the oldest of them was queued
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        paused:
          type: boolean
          description: Whether the mail server is unreachable or refuses mail
    MissingVoter:
      type: object
      required:
      - voterId
      - displayName
      - hasAddress
      - invited
      - email
      properties:
        voterId:
          $ref: "#/components/schemas/UUID"
        displayName:
          type:
          - string
          - "null"
          description: "Null for an account that is not active, and an invitee without\
            \ a name."
        hasAddress:
          type: boolean
          description: Whether reminders have an address to go to.
        invited:
          type: boolean
          description: An invitee who has not joined. Then voterId is not that of
            an account.
        email:
          type:
          - string
          - "null"
          description: The invited address. Programs do not get it.
    MissingVoterPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MissingVoter"
        nextCursor:
          type:
          - string
          - "null"
    NoticeDelivery:
      type: object
      required:
      - complete
      - recipients
      - sent
      - waiting
      - lastSentAt
      - unreached
      properties:
        complete:
          type: boolean
          description: Whether the notice is queued for the whole register.
        recipients:
          type: integer
          format: int32
          description: The members and invitees at the time of the notice.
        sent:
          type: integer
          format: int32
          description: The mails that the SMTP server has accepted.
        waiting:
          type: integer
          format: int32
          description: The mails that wait for their turn.
        lastSentAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        unreached:
          type: array
          items:
            $ref: "#/components/schemas/UnreachedRecipient"
          description: "The first 5,000 people whose mail is not sent, or not yet.\
            \ Empty but for officers and admins."
    NoticeState:
      type: string
      x-extensible-enum:
      - WAITING
      - SENT
      - NO_ADDRESS
      - DELAYED
      - REFUSED
      - GIVEN_UP
      - DROPPED
      - TURNED_OFF
      - ADDED_LATER
    Notification:
      type: object
      required:
      - id
      - kind
      - variant
      - spaceId
      - spaceName
      - proposalId
      - proposalTitle
      - endsAt
      - commentId
      - actorId
      - reason
      - change
      - shownAt
      - readAt
      - voteOver
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        kind:
          $ref: "#/components/schemas/NotificationKindResponse"
        variant:
          type:
          - string
          - "null"
          description: "What exactly happened, for kinds that have several cases."
          anyOf:
          - $ref: "#/components/schemas/Variant"
          - type: "null"
        spaceId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        spaceName:
          type:
          - string
          - "null"
        proposalId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        proposalTitle:
          type:
          - string
          - "null"
        endsAt:
          type:
          - string
          - "null"
          description: "When the vote ends, as it is known now."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        commentId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        actorId:
          type:
          - string
          - "null"
          description: "Who did it, if it was a person."
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        reason:
          type:
          - string
          - "null"
          description: What the actor wrote about it. A withdrawal has the candidate
            here.
        change:
          description: For MEMBERSHIP_CHANGED.
          anyOf:
          - $ref: "#/components/schemas/ChangedValue"
            type: object
          - type: "null"
        shownAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Since when the app shows it.
        readAt:
          type:
          - string
          - "null"
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        voteOver:
          type: boolean
          description: "Whether the vote has a result, or was canceled. That can be\
            \ before endsAt."
    NotificationKind:
      type: string
      enum:
      - INVITED
      - JOINED
      - JOIN_REQUESTED
      - VOTE_OPENED
      - VOTE_ENDS_SOON
      - RESULT
      - DELEGATION
      - REPLY
      - MENTION
      - MODERATION
      - EXECUTION_FAILED
      - MEMBERSHIP_CHANGED
      - TRUSTEE
    NotificationPage:
      type: object
      required:
      - items
      - nextCursor
      - unread
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Notification"
        nextCursor:
          type:
          - string
          - "null"
        unread:
          type: integer
          format: int32
          description: How many are unread in all; 100 means 100 or more.
    NotificationPreference:
      type: object
      required:
      - kind
      - app
      - mail
      properties:
        kind:
          $ref: "#/components/schemas/NotificationKind"
        spaceId:
          type:
          - string
          - "null"
          description: The space for which it holds. Null for all spaces without a
            preference of their own.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        app:
          $ref: "#/components/schemas/Timing"
          type: string
          description: When the app shows it.
        mail:
          $ref: "#/components/schemas/Timing"
          type: string
          description: When it is mailed.
    NotificationPreferences:
      type: object
      required:
      - items
      - summaryHour
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/NotificationPreferenceResponse"
          description: "One for each kind, and those for single spaces."
        summaryHour:
          type: integer
          format: int32
          description: "The hour of my daily summary, in the time zone of my profile."
          maximum: 23
          minimum: 0
    NotificationPreferencesRequest:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          maxItems: 1000
          items:
            $ref: "#/components/schemas/NotificationPreference"
          description: Kinds that are missing are set back to their defaults.
        summaryHour:
          type:
          - integer
          - "null"
          format: int32
          description: "The hour of my daily summary, in the time zone of my profile.\
            \ Null for the default."
          maximum: 23
          minimum: 0
    NotificationsRead:
      type: object
      properties:
        ids:
          type:
          - array
          - "null"
          maxItems: 100
          minItems: 1
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The ids of those that were read.
        until:
          type:
          - string
          - "null"
          description: Marks all that the app showed until then. Send the shownAt
            of the newest one.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
    Subscription:
      type: object
      required:
      - kind
      - language
      - hasAccount
      properties:
        kind:
          description: Null if the mail had news of several kinds
          anyOf:
          - $ref: "#/components/schemas/NotificationKindResponse"
            type: string
          - type: "null"
        language:
          type: string
          examples:
          - de
          description: The language of the mail
        hasAccount:
          type: boolean
          description: False if the mail was an invitation to an address without an
            account
    Timing:
      type: string
      enum:
      - AT_ONCE
      - DAILY
      - NEVER
    UUID:
      type: string
      format: uuid
      pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    UnreachedRecipient:
      type: object
      required:
      - id
      - state
      properties:
        id:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "An account, or the invitation of an invitee."
        state:
          $ref: "#/components/schemas/NoticeState"
    UnsubscribeRequest:
      type: object
      required:
      - scope
      properties:
        scope:
          $ref: "#/components/schemas/UnsubscribeScope"
    UnsubscribeScope:
      type: string
      enum:
      - KIND
      - ALL
    Variant:
      type: string
      x-extensible-enum:
      - SUCCEEDED
      - DEFEATED
      - NO_QUORUM
      - TIED
      - VETOED
      - SURVEY_DONE
      - CANCELED
      - GIVEN
      - TAKEN_BACK
      - REMOVED
      - BANNED
      - REFUSED
      - COMMENT_HIDDEN
      - COMMENT_SHOWN
      - COMMENT_TAKEN_DOWN
      - COMMENT_REPORTED
      - MUTED
      - UNMUTED
      - WEIGHT
      - ROLE
      - BEGIN
      - CONTINUE
      - OPEN
      - WITHDRAWAL
      - WITHDRAWAL_CHANGEABLE
    Webhook:
      type: object
      required:
      - id
      - spaceId
      - url
      - format
      - locale
      - events
      - active
      - gone
      - createdBy
      - createdAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        url:
          type: string
          description: The address of a chat is masked.
        format:
          $ref: "#/components/schemas/WebhookFormatResponse"
        locale:
          type: string
          examples:
          - en
          description: The language of a chat's messages.
        events:
          type: array
          items:
            type: string
        active:
          type: boolean
        gone:
          type: boolean
          description: Whether it was switched off because its chat answered 404 or
            410.
        createdBy:
          $ref: "#/components/schemas/UUID"
        createdAt:
          $ref: "#/components/schemas/Instant"
    WebhookAttempt:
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
          description: "Null while it is running, or if it was interrupted."
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        result:
          description: "UNSURE: it is tried again. REFUSED: it is not."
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
    WebhookDelivery:
      type: object
      required:
      - id
      - event
      - state
      - createdAt
      - nextAttemptAt
      - attempts
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        event:
          type: string
        state:
          $ref: "#/components/schemas/DeliveryState"
        createdAt:
          $ref: "#/components/schemas/Instant"
        nextAttemptAt:
          type:
          - string
          - "null"
          description: When it is tried next. Null if it is not.
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        attempts:
          type: array
          items:
            $ref: "#/components/schemas/WebhookAttempt"
    WebhookDeliveryPage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/WebhookDelivery"
        nextCursor:
          type:
          - string
          - "null"
    WebhookFormat:
      type: string
      enum:
      - JSON
      - DISCORD
      - SLACK
    WebhookList:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Webhook"
    WebhookRequest:
      type: object
      required:
      - url
      - events
      properties:
        url:
          type: string
          minLength: 1
          examples:
          - https://example.org/hook
          maxLength: 2000
          description: "To keep the address of a chat, send it masked as it was read."
        events:
          type: array
          maxItems: 50
          minItems: 1
          uniqueItems: true
          items:
            type: string
          description: "Event types, such as proposal.concluded.v1."
        active:
          type:
          - boolean
          - "null"
          description: "With false, nothing is sent. By default true."
        format:
          type:
          - string
          - "null"
          description: By default JSON; a change keeps the format. An active chat
            gets a test message.
          anyOf:
          - $ref: "#/components/schemas/WebhookFormat"
          - type: "null"
        locale:
          type:
          - string
          - "null"
          pattern: ^(en|de|es|fr|ar)$
          description: The language of a chat's messages. By default en; a change
            keeps it.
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
          - bad-gateway
          - forbidden
          - gateway-timeout
          - headers-too-large
          - idempotency-key-reused
          - internal-error
          - malformed-request
          - membership-unknown
          - method-not-allowed
          - not-acceptable
          - not-found
          - payload-too-large
          - precondition-failed
          - precondition-required
          - request-timeout
          - state-conflict
          - too-many-requests
          - too-many-webhooks
          - unauthenticated
          - unavailable
          - unsupported-media-type
          - uri-too-long
          - webhooks-off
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
    NotificationKindResponse:
      type: string
      x-extensible-enum:
      - INVITED
      - JOINED
      - JOIN_REQUESTED
      - VOTE_OPENED
      - VOTE_ENDS_SOON
      - RESULT
      - DELEGATION
      - REPLY
      - MENTION
      - MODERATION
      - EXECUTION_FAILED
      - MEMBERSHIP_CHANGED
      - TRUSTEE
    NotificationPreferenceResponse:
      type: object
      required:
      - kind
      - app
      - mail
      properties:
        kind:
          $ref: "#/components/schemas/NotificationKindResponse"
        spaceId:
          type:
          - string
          - "null"
          description: The space for which it holds. Null for all spaces without a
            preference of their own.
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        app:
          $ref: "#/components/schemas/TimingResponse"
          type: string
          description: When the app shows it.
        mail:
          $ref: "#/components/schemas/TimingResponse"
          type: string
          description: When it is mailed.
    TimingResponse:
      type: string
      x-extensible-enum:
      - AT_ONCE
      - DAILY
      - NEVER
    WebhookFormatResponse:
      type: string
      x-extensible-enum:
      - JSON
      - DISCORD
      - SLACK
  securitySchemes:
    accessToken:
      description: The access token of a sign-in
      type: http
      scheme: bearer
      bearerFormat: JWT
  responses:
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
    StateConflict:
      description: state-conflict
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            state-conflict:
              $ref: "#/components/examples/StateConflict"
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
  examples:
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
    MalformedRequest:
      value:
        type: urn:rechain-dao:problem:malformed-request
        title: The request is not well formed
        status: 400
        detail: Explains what is wrong with this request.
        code: malformed-request
        traceId: 0af7651916cd43dd8448eb211c80319c
    MembershipUnknown:
      value:
        type: urn:rechain-dao:problem:membership-unknown
        title: Your membership cannot be checked at the moment
        status: 503
        detail: Explains what is wrong with this request.
        code: membership-unknown
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotFound:
      value:
        type: urn:rechain-dao:problem:not-found
        title: Not found
        status: 404
        detail: Explains what is wrong with this request.
        code: not-found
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
    StateConflict:
      value:
        type: urn:rechain-dao:problem:state-conflict
        title: The current state does not allow this
        status: 409
        detail: Explains what is wrong with this request.
        code: state-conflict
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyRequests:
      value:
        type: urn:rechain-dao:problem:too-many-requests
        title: Too many requests
        status: 429
        detail: Explains what is wrong with this request.
        code: too-many-requests
        traceId: 0af7651916cd43dd8448eb211c80319c
    TooManyWebhooks:
      value:
        type: urn:rechain-dao:problem:too-many-webhooks
        title: The space has reached the limit of webhooks
        status: 409
        detail: Explains what is wrong with this request.
        code: too-many-webhooks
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
    WebhooksOff:
      value:
        type: urn:rechain-dao:problem:webhooks-off
        title: Webhooks are turned off on this platform
        status: 409
        detail: Explains what is wrong with this request.
        code: webhooks-off
        traceId: 0af7651916cd43dd8448eb211c80319c
  parameters:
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
    IfMatch:
      name: If-Match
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
    WebhookId:
      name: webhookId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
tags:
- name: meetings
- name: notifications
- name: operators
- name: turnout
- name: webhooks
paths:
  /api/v1/auditor-link/meetings/{id}/notice-delivery:
    get:
      summary: "How many people the notice has reached by mail, for an auditor"
      operationId: getAuditedNoticeDelivery
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - description: "What follows the # in an auditor's link"
        name: Auditor-Link
        in: header
        schema:
          type: string
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NoticeDelivery"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this meeting"
        "503":
          $ref: "#/components/responses/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/notice-delivery:
    get:
      summary: Whom the notice has reached by mail
      description: "Members get the numbers for the minutes. Officers, admins and\
        \ owners also get the people who need a letter."
      operationId: getNoticeDelivery
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NoticeDelivery"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only members may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, its notice is not sent, or you\
            \ may not see it"
        "503":
          description: membership-unknown; unavailable
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
                unavailable:
                  $ref: "#/components/examples/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/notifications:
    get:
      summary: "Lists my notifications, the newest first, with the number of unread\
        \ ones"
      operationId: listNotifications
      tags:
      - notifications
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - description: "With true, only those that are unread."
        name: unread
        in: query
        schema:
          type: boolean
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NotificationPage"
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
  /api/v1/notifications/preferences:
    put:
      summary: Sets how I am told of what
      description: Replaces all preferences. They apply to what happens from now on.
      operationId: setNotificationPreferences
      tags:
      - notifications
      parameters:
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NotificationPreferencesRequest"
        required: true
      responses:
        "200":
          description: The new preferences
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NotificationPreferences"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: they have changed since they were read"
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
      summary: Shows how I am told of what
      description: The ETag names the version.
      operationId: notificationPreferences
      tags:
      - notifications
      responses:
        "200":
          description: "My preferences, complete with the defaults"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NotificationPreferences"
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
  /api/v1/notifications/read:
    post:
      summary: Marks some or all of my notifications as read
      description: Send either ids or until. Repeating it changes nothing.
      operationId: markNotificationsRead
      tags:
      - notifications
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NotificationsRead"
        required: true
      responses:
        "204":
          description: They are marked as read
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/notifications/unsubscribe/{token}:
    post:
      summary: "Ends mails of one kind, or all notification mails"
      description: Needs no sign-in. Can be repeated.
      operationId: unsubscribe
      tags:
      - notifications
      parameters:
      - $ref: "#/components/parameters/Token"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UnsubscribeRequest"
        required: true
      responses:
        "200":
          description: Ended
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Subscription"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
    get:
      summary: Shows what an unsubscribe link is about
      description: This changes nothing.
      operationId: subscription
      tags:
      - notifications
      parameters:
      - $ref: "#/components/parameters/Token"
      responses:
        "200":
          description: The subscription
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Subscription"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/operator/mail:
    get:
      summary: The state of the mail queue
      description: For operators.
      operationId: getMailQueue
      tags:
      - operators
      responses:
        "200":
          description: OK
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MailQueue"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: I am not an operator"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the operators cannot be looked up"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/turnout:
    get:
      summary: "How many have voted, and when the others can be reminded"
      description: "For admins and owners. It has no choices, so it also answers while\
        \ the rules hide the tally."
      operationId: turnout
      tags:
      - turnout
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The turnout
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AdminTurnout"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only admins and owners may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such published proposal, or you may not see\
            \ it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: voting has not begun"
        "503":
          description: membership-unknown; unavailable
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
                unavailable:
                  $ref: "#/components/examples/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/turnout/missing-voters:
    get:
      summary: Lists who can vote and has not
      description: "For admins and owners. Invitees who count are listed. People whose\
        \ whole weight delegates have cast are not. In a token space, only followers\
        \ are listed."
      operationId: listMissingVoters
      tags:
      - turnout
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MissingVoterPage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only admins and owners may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such published proposal, or you may not see\
            \ it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: voting has not begun"
        "503":
          description: membership-unknown; unavailable
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
                unavailable:
                  $ref: "#/components/examples/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/turnout/reminders:
    post:
      summary: Reminds all who have not voted
      description: "For admins and owners, at the earliest four hours after the last\
        \ reminder. People are told as they have chosen for VOTE_ENDS_SOON."
      operationId: remindMissingVoters
      tags:
      - turnout
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "202":
          description: They will be reminded at once
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: only admins and owners may"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such published proposal, or you may not see\
            \ it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: voting is not open, or the vote belongs to\
            \ a meeting"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: the last reminder was less than four hours\
            \ ago"
        "503":
          description: membership-unknown; unavailable
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
                unavailable:
                  $ref: "#/components/examples/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/webhooks:
    get:
      summary: Lists the webhooks of a space
      operationId: listWebhooks
      tags:
      - webhooks
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: All webhooks
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookList"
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
    post:
      summary: Adds a webhook to a space
      description: "Each chosen event is sent as a signed POST. The key is the one\
        \ of the space's proposals: GET /api/v1/proposals/webhook-key."
      operationId: addWebhook
      tags:
      - webhooks
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - name: Idempotency-Key
        in: header
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WebhookRequest"
        required: true
      responses:
        "201":
          description: The webhook
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: webhooks-off; too-many-webhooks
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                webhooks-off:
                  $ref: "#/components/examples/WebhooksOff"
                too-many-webhooks:
                  $ref: "#/components/examples/TooManyWebhooks"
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
  /api/v1/spaces/{spaceId}/webhooks/{webhookId}:
    get:
      summary: Shows a webhook
      description: The ETag names the version.
      operationId: webhook
      tags:
      - webhooks
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/WebhookId"
      responses:
        "200":
          description: The webhook
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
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
      summary: Changes a webhook
      operationId: setWebhook
      tags:
      - webhooks
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/WebhookId"
      - $ref: "#/components/parameters/IfMatch"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WebhookRequest"
        required: true
      responses:
        "200":
          description: The webhook as it is now
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Webhook"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
          description: "precondition-failed: it has changed since it was read"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
          description: "precondition-required: send If-Match"
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Removes a webhook
      description: What has not been sent yet is not sent any more.
      operationId: removeWebhook
      tags:
      - webhooks
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/WebhookId"
      responses:
        "204":
          description: It is removed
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
  /api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries:
    get:
      summary: "Lists what was sent to a webhook, the newest first, with every attempt"
      description: Deliveries are kept for 30 days.
      operationId: listWebhookDeliveries
      tags:
      - webhooks
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/WebhookId"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WebhookDeliveryPage"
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
  /api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries/{deliveryId}/send:
    post:
      summary: Sends a delivery again
      description: With the same body and the same Dao-Delivery. Then it is tried
        as a new one is.
      operationId: sendWebhookAgain
      tags:
      - webhooks
      parameters:
      - name: deliveryId
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/SpaceId"
      - $ref: "#/components/parameters/WebhookId"
      responses:
        "202":
          description: It will be sent at once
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
info:
  title: "REChain DAO: notifications"
  version: "1"
  description: "What each person is told, how they want to be told, who has not voted,\
    \ and the webhooks of spaces. A query parameter that a route does not know, and\
    \ a filter without a value, are refused with 400."
