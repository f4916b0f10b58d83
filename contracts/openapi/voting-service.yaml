# Generated from the service's code; contracts/README.md says how. Do not edit.
---
openapi: 3.1.0
components:
  schemas:
    BallotTypedData:
      type: object
      required:
      - primaryType
      - types
      - domain
      - message
      description: The argument of eth_signTypedData_v4 (EIP-712)
      properties:
        primaryType:
          type: string
        types:
          type: object
          additionalProperties:
            type: array
            items:
              type: object
              required:
              - name
              - type
              properties:
                name:
                  type: string
                type:
                  type: string
        domain:
          type: object
          required:
          - name
          - version
          properties:
            name:
              type: string
            version:
              type: string
        message:
          type: object
          required:
          - voter
          - proposal
          - title
          - choice
          - reason
          - revision
          - chainId
          - token
          - balancesAt
          - contentHash
          properties:
            voter:
              type: string
            proposal:
              type: string
            title:
              type: string
            choice:
              type: string
              description: "The choice in words, or the hash of a secret ballot"
            reason:
              type: string
              description: "The reason as it will be stored, or empty"
            revision:
              type: integer
            chainId:
              type: string
            token:
              type: string
              description: The address of the token's contract
            balancesAt:
              type: string
              description: "The time of the balances, in UTC and whole seconds"
            contentHash:
              type: string
    WholeNumber:
      type: string
      examples:
      - "1250"
      pattern: "^(0|[1-9][0-9]*)$"
      description: "A whole number, as a string because it may have more digits than\
        \ a JSON number holds"
    ExactNumber:
      type: string
      examples:
      - "1250"
      - 521/84
      pattern: "^(0|[1-9][0-9]*)(/[1-9][0-9]*)?$"
      description: "A whole number or a fraction, as a string"
    DecimalNumber:
      type: string
      examples:
      - "6.25"
      pattern: "^(0|[1-9][0-9]*)([.][0-9]+)?$"
      description: "A decimal number, as a string"
    Sha256:
      type: string
      pattern: "^[0-9a-f]{64}$"
      description: A SHA-256 in lower-case hexadecimal digits
    Choice:
      description: "What a ballot says, in the form of the proposal's voting system.\
        \ Options go by their numbers, from 1."
      anyOf:
      - $ref: "#/components/schemas/OneOption"
      - $ref: "#/components/schemas/ApprovedOptions"
      - $ref: "#/components/schemas/Ranking"
      - $ref: "#/components/schemas/Points"
      - $ref: "#/components/schemas/EncryptedChoice"
      - $ref: "#/components/schemas/UrnChoice"
    UrnChoice:
      type: object
      required:
      - paper
      description: Stands for the choice of a ballot that tellers have counted without
        names
      properties:
        paper:
          $ref: "#/components/schemas/Sha256"
          description: Of the record with their totals
    EncryptedChoice:
      type: object
      required:
      - encrypted
      description: "Stands for the choice of a secret ballot, which only its voter\
        \ knows"
      properties:
        encrypted:
          $ref: "#/components/schemas/Sha256"
          description: Of the encrypted ballot
    OneOption:
      type: integer
      examples:
      - 1
      description: "basic and optimistic: 1 for, 2 against, 3 abstain, and with a\
        \ veto 4 against with veto. single-choice: any option."
      minimum: 1
    ApprovedOptions:
      type: array
      examples:
      - - 1
        - 3
      items:
        type: integer
        minimum: 1
      description: "approval and budget: every option that the voter approves of"
    Ranking:
      type: array
      examples:
      - - 2
        - 1
        - 3
      - - - 1
          - 2
        - 3
      - - 2
        - []
        - 1
      items:
        anyOf:
        - type: integer
          minimum: 1
        - type: array
          items:
            type: integer
            minimum: 1
      description: "ranked-choice, stv, borda, copeland and schulze: the best rank\
        \ first. A rank is an option, or a list where the rules let options share\
        \ a rank or let a rank be empty."
    Points:
      type: object
      examples:
      - "1": 3
        "2": 1
      additionalProperties:
        type: number
        minimum: 0
      description: "weighted, quadratic and score: points by option. Ballots are shown\
        \ with whole numbers in the same proportion."
    VoteState:
      type: string
      description: "Where the vote stands, or its outcome once that is certified.\
        \ HELD is a recount that disagreed."
      x-extensible-enum:
      - PENDING
      - ACTIVE
      - TALLYING
      - HELD
      - CANCELED
      - SUCCEEDED
      - DEFEATED
      - NO_QUORUM
      - TIED
      - VETOED
      - SURVEY_DONE
    Outcome:
      type: string
      description: How the vote ended
      x-extensible-enum:
      - SUCCEEDED
      - DEFEATED
      - NO_QUORUM
      - TIED
      - VETOED
      - SURVEY_DONE
    EmptySeatsList:
      type: array
      items:
        $ref: "#/components/schemas/EmptySeats"
      description: "The seats that an election has left empty, by reason"
    EmptySeats:
      type: object
      required:
      - reason
      - seats
      properties:
        reason:
          type: string
          x-extensible-enum:
          - TIE
          - SECOND_ROUND
          - TOO_FEW_VOTES
          - WITHDRAWN
          - NO_CANDIDATE
        seats:
          type: integer
    ResultDocument:
      type: object
      required:
      - proposalId
      - spaceId
      - startsAt
      - endsAt
      - scheduledEndsAt
      - system
      - rulesHash
      - electorateRoot
      - eligible
      - cast
      - scores
      - quorum
      - winners
      - tied
      - outcome
      description: "The certified result. resultHash is the SHA-256 of its canonical\
        \ form (RFC 8785). How a system came to its scores stands in rounds, pairs,\
        \ paths, dropped, spending or election."
      properties:
        proposalId:
          type: string
          format: uuid
        spaceId:
          type: string
          format: uuid
        startsAt:
          type: string
          format: date-time
        endsAt:
          type: string
          format: date-time
          description: When voting ended
        scheduledEndsAt:
          type: string
          format: date-time
          description: When it was to end as it was published
        system:
          type: string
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
        rulesHash:
          $ref: "#/components/schemas/Sha256"
        electorateRoot:
          type:
          - string
          - "null"
          pattern: "^[0-9a-f]{64}$"
          description: The merkleRoot of the electorate
        eligible:
          type: object
          required:
          - weight
          - voters
          description: All who could have voted
          properties:
            weight:
              $ref: "#/components/schemas/WholeNumber"
            voters:
              $ref: "#/components/schemas/WholeNumber"
            represented:
              $ref: "#/components/schemas/WholeNumber"
              description: Voters without a ballot whose weight a delegate has cast.
                Only if the quorum counts them.
            proxyBallots:
              $ref: "#/components/schemas/WholeNumber"
              description: "Ballots of proxies without own weight, who are not among\
                \ the voters. Missing if there are none."
            present:
              type: object
              required:
              - voters
              - weight
              description: The voters who attended in person or by proxy. Only in
                a meeting.
              properties:
                voters:
                  $ref: "#/components/schemas/WholeNumber"
                weight:
                  $ref: "#/components/schemas/WholeNumber"
            withdrawn:
              type: array
              items:
                type: integer
              description: The candidates who have withdrawn. Missing if there are
                none.
        cast:
          type: object
          required:
          - weight
          - ballots
          properties:
            weight:
              $ref: "#/components/schemas/WholeNumber"
            ballots:
              $ref: "#/components/schemas/WholeNumber"
        scores:
          type: array
          items:
            type: object
            required:
            - choice
            - label
            - score
            properties:
              choice:
                type: integer
              label:
                type: string
              score:
                $ref: "#/components/schemas/DecimalNumber"
              exact:
                $ref: "#/components/schemas/ExactNumber"
                description: Where the score is a fraction
          description: "What each option came to, in the options' order"
        quota:
          $ref: "#/components/schemas/ExactNumber"
          description: "stv: the weight that wins a seat"
        rounds:
          type: array
          items:
            type: object
            required:
            - standing
            - continuing
            - inactive
            - eliminated
            - elected
            properties:
              standing:
                type: array
                items:
                  type: object
                  required:
                  - choice
                  - weight
                  properties:
                    choice:
                      type: integer
                    weight:
                      $ref: "#/components/schemas/ExactNumber"
                description: The options that are in
              continuing:
                $ref: "#/components/schemas/ExactNumber"
                description: The weight of the ballots that count
              inactive:
                type: object
                required:
                - exhausted
                - overvoted
                - repeated
                - skipped
                description: "The weight of those that do not any more, by what ended\
                  \ it"
                properties:
                  exhausted:
                    $ref: "#/components/schemas/ExactNumber"
                  overvoted:
                    $ref: "#/components/schemas/ExactNumber"
                  repeated:
                    $ref: "#/components/schemas/ExactNumber"
                  skipped:
                    $ref: "#/components/schemas/ExactNumber"
              eliminated:
                type: array
                items:
                  type: integer
              elected:
                type: array
                items:
                  type: integer
              transfer:
                type: object
                required:
                - choice
                - surplus
                - share
                description: What is handed on of a winner's ballots
                properties:
                  choice:
                    type: integer
                  surplus:
                    $ref: "#/components/schemas/ExactNumber"
                  share:
                    $ref: "#/components/schemas/ExactNumber"
              tieBreak:
                $ref: "#/components/schemas/TieBreak"
          description: "ranked-choice and stv: who won or left, round by round"
        pairs:
          type: array
          items:
            type: array
            items:
              $ref: "#/components/schemas/WholeNumber"
          description: "copeland and schulze: the weight that ranks an option (row)\
            \ above another (column)"
        paths:
          type: array
          items:
            type: array
            items:
              $ref: "#/components/schemas/ExactNumber"
          description: "schulze: the strength of the strongest path from an option\
            \ (row) to another (column)"
        dropped:
          type: array
          items:
            type: object
            required:
            - choice
            - by
            properties:
              choice:
                type: integer
              by:
                $ref: "#/components/schemas/Hurdle"
          description: "schulze: options that did not stand up to the default option"
        spending:
          type: array
          items:
            type: object
            required:
            - choice
            - support
            - cost
            - left
            - answer
            properties:
              choice:
                type: integer
              support:
                $ref: "#/components/schemas/ExactNumber"
              cost:
                $ref: "#/components/schemas/WholeNumber"
              left:
                $ref: "#/components/schemas/WholeNumber"
                description: What there was to spend
              answer:
                $ref: "#/components/schemas/Funding"
              tieBreak:
                $ref: "#/components/schemas/TieBreak"
          description: "budget: the options in the order in which they were offered\
            \ it"
        election:
          type: object
          required:
          - seats
          - blank
          - tooFew
          description: "approval with seats: how the seats were filled"
          properties:
            seats:
              type: integer
            blank:
              $ref: "#/components/schemas/WholeNumber"
              description: The weight of the blank ballots
            tooFew:
              type: array
              items:
                type: integer
              description: Candidates without a vote or below a threshold
            secondRound:
              type: array
              items:
                type: integer
              description: "Its candidates, if a second round follows"
        quorum:
          $ref: "#/components/schemas/ResultBar"
        approval:
          $ref: "#/components/schemas/ResultBar"
        minimumApproval:
          $ref: "#/components/schemas/ResultBar"
        veto:
          $ref: "#/components/schemas/ResultBar"
        winners:
          type: array
          items:
            type: integer
          description: "The options that carried, the first first"
        tied:
          type: array
          items:
            type: integer
          description: Options that share the lead or the last places
        drawn:
          type: integer
          description: "The one of them that the published seed took, or the first\
            \ of several"
        sealed:
          type: string
          description: "Why the totals of a secret vote were never decrypted. All\
            \ scores are then 0, and the quorum counts all weight that was cast"
          x-extensible-enum:
          - QUORUM
          - FEW_BALLOTS
        outcome:
          $ref: "#/components/schemas/Outcome"
    ResultBar:
      type: object
      required:
      - base
      - measured
      - whole
      - numerator
      - denominator
      - left
      - comparison
      - right
      - holds
      description: "A bar that the rules set. left is measured × denominator, right\
        \ is whole × numerator; both are multiplied until they are whole. holds tells\
        \ whether left is more than right (GT), or at least as much (GE)."
      properties:
        base:
          $ref: "#/components/schemas/Measure"
        measured:
          $ref: "#/components/schemas/ExactNumber"
        whole:
          $ref: "#/components/schemas/WholeNumber"
        numerator:
          $ref: "#/components/schemas/WholeNumber"
        denominator:
          $ref: "#/components/schemas/WholeNumber"
        left:
          $ref: "#/components/schemas/WholeNumber"
        comparison:
          $ref: "#/components/schemas/Comparison"
        right:
          $ref: "#/components/schemas/WholeNumber"
        holds:
          type: boolean
    Measure:
      type: string
      description: "What a bar measures: weight cast, in favour, against, for or abstaining,\
        \ for or against, all that is eligible; or the number of voters (TURNOUT),\
        \ also with those whose weight a delegate has cast (PRESENT_OR_REPRESENTED);\
        \ in a meeting those who attend in person or by proxy (PRESENT), or their\
        \ weight (PRESENT_WEIGHT)"
      x-extensible-enum:
      - CAST
      - FOR
      - AGAINST
      - FOR_ABSTAIN
      - FOR_AGAINST
      - ELIGIBLE
      - TURNOUT
      - PRESENT_OR_REPRESENTED
      - PRESENT
      - PRESENT_WEIGHT
    Comparison:
      type: string
      enum:
      - GT
      - GE
      description: "GT for more than, GE for at least"
    Hurdle:
      type: string
      description: What the default option kept an option from
      x-extensible-enum:
      - QUORUM
      - MAJORITY
    Funding:
      type: string
      description: "What became of an option at its turn: funded; it costs more than\
        \ is left; one before it did, which was the end; too few approve of it"
      x-extensible-enum:
      - FUNDED
      - TOO_DEAR
      - AFTER_THE_END
      - NOT_APPROVED
    TieBreak:
      type: string
      description: "What picked one of several level options: the order of the list,\
        \ from its beginning or its end, the latest round in which they differed,\
        \ or the published seed"
      x-extensible-enum:
      - LISTED
      - REVERSED
      - EARLIER_ROUNDS
      - SEEDED
    Steps:
      type: array
      items:
        anyOf:
        - $ref: "#/components/schemas/TurnoutStep"
        - $ref: "#/components/schemas/ScoreStep"
        - $ref: "#/components/schemas/QuotaStep"
        - $ref: "#/components/schemas/RoundStep"
        - $ref: "#/components/schemas/PairStep"
        - $ref: "#/components/schemas/DroppedStep"
        - $ref: "#/components/schemas/OfferStep"
        - $ref: "#/components/schemas/BarStep"
        - $ref: "#/components/schemas/OutcomeStep"
        - $ref: "#/components/schemas/ReasonStep"
      description: "With explain=true: the arithmetic step by step. Each step has\
        \ a code, and the numbers and names of its sentence."
    NamedOption:
      type: object
      required:
      - choice
      - label
      properties:
        choice:
          type: integer
          description: "Its number, from 1"
        label:
          type: string
    TurnoutStep:
      type: object
      required:
      - code
      - text
      - ballots
      - weight
      - eligibleVoters
      - eligibleWeight
      description: "How many voted, and how many could have"
      properties:
        code:
          type: string
          enum:
          - TURNOUT
        text:
          type: string
        ballots:
          $ref: "#/components/schemas/WholeNumber"
        weight:
          $ref: "#/components/schemas/WholeNumber"
        eligibleVoters:
          $ref: "#/components/schemas/WholeNumber"
        eligibleWeight:
          $ref: "#/components/schemas/WholeNumber"
        represented:
          $ref: "#/components/schemas/WholeNumber"
        presentVoters:
          $ref: "#/components/schemas/WholeNumber"
        presentWeight:
          $ref: "#/components/schemas/WholeNumber"
    ScoreStep:
      type: object
      required:
      - code
      - text
      - choice
      - label
      - score
      description: What an option came to
      properties:
        code:
          type: string
          enum:
          - SCORE
        text:
          type: string
        choice:
          type: integer
        label:
          type: string
        score:
          $ref: "#/components/schemas/DecimalNumber"
    QuotaStep:
      type: object
      required:
      - code
      - text
      - quota
      description: The weight that wins a seat
      properties:
        code:
          type: string
          enum:
          - QUOTA
        text:
          type: string
        quota:
          $ref: "#/components/schemas/ExactNumber"
    RoundStep:
      type: object
      required:
      - code
      - text
      - round
      - standing
      - continuing
      - exhausted
      - overvoted
      - repeated
      - skipped
      - elected
      - transfer
      - eliminated
      - tieBreak
      description: A round in which options win or leave
      properties:
        code:
          type: string
          enum:
          - ROUND
        text:
          type: string
        round:
          type: integer
          description: "Its number, from 1"
        standing:
          type: array
          items:
            type: object
            required:
            - choice
            - label
            - weight
            properties:
              choice:
                type: integer
              label:
                type: string
              weight:
                $ref: "#/components/schemas/ExactNumber"
          description: The options that are in
        continuing:
          $ref: "#/components/schemas/ExactNumber"
        exhausted:
          $ref: "#/components/schemas/ExactNumber"
        overvoted:
          $ref: "#/components/schemas/ExactNumber"
        repeated:
          $ref: "#/components/schemas/ExactNumber"
        skipped:
          $ref: "#/components/schemas/ExactNumber"
        elected:
          type: array
          items:
            $ref: "#/components/schemas/NamedOption"
        transfer:
          type:
          - object
          - "null"
          required:
          - choice
          - label
          - share
          description: What share of each ballot of a winner is handed on
          properties:
            choice:
              type: integer
            label:
              type: string
            share:
              $ref: "#/components/schemas/ExactNumber"
        eliminated:
          type: array
          items:
            $ref: "#/components/schemas/NamedOption"
        tieBreak:
          anyOf:
          - $ref: "#/components/schemas/TieBreak"
          - type: "null"
    PairStep:
      type: object
      required:
      - code
      - text
      - first
      - second
      description: Two options compared with each other
      properties:
        code:
          type: string
          enum:
          - PAIR
        text:
          type: string
        first:
          $ref: "#/components/schemas/PairSide"
        second:
          $ref: "#/components/schemas/PairSide"
    PairSide:
      type: object
      required:
      - choice
      - label
      - weight
      properties:
        choice:
          type: integer
        label:
          type: string
        weight:
          $ref: "#/components/schemas/WholeNumber"
        path:
          $ref: "#/components/schemas/ExactNumber"
    DroppedStep:
      type: object
      required:
      - code
      - text
      - choice
      - label
      - by
      description: An option that did not stand up to the default option
      properties:
        code:
          type: string
          enum:
          - DROPPED
        text:
          type: string
        choice:
          type: integer
        label:
          type: string
        by:
          $ref: "#/components/schemas/Hurdle"
    OfferStep:
      type: object
      required:
      - code
      - text
      - choice
      - label
      - support
      - cost
      - left
      - answer
      - tieBreak
      description: An option's turn at the budget
      properties:
        code:
          type: string
          enum:
          - OFFER
        text:
          type: string
        choice:
          type: integer
        label:
          type: string
        support:
          $ref: "#/components/schemas/ExactNumber"
        cost:
          $ref: "#/components/schemas/WholeNumber"
        left:
          $ref: "#/components/schemas/WholeNumber"
        answer:
          $ref: "#/components/schemas/Funding"
        tieBreak:
          anyOf:
          - $ref: "#/components/schemas/TieBreak"
          - type: "null"
    BarStep:
      type: object
      required:
      - code
      - text
      - base
      - measured
      - denominator
      - left
      - comparison
      - whole
      - numerator
      - right
      - holds
      description: "A bar that the rules set, with the numbers of ResultBar"
      properties:
        code:
          type: string
          enum:
          - QUORUM
          - VETO
          - APPROVAL
          - MINIMUM_APPROVAL
        text:
          type: string
        base:
          $ref: "#/components/schemas/Measure"
        measured:
          $ref: "#/components/schemas/ExactNumber"
        denominator:
          $ref: "#/components/schemas/WholeNumber"
        left:
          $ref: "#/components/schemas/WholeNumber"
        comparison:
          $ref: "#/components/schemas/Comparison"
        whole:
          $ref: "#/components/schemas/WholeNumber"
        numerator:
          $ref: "#/components/schemas/WholeNumber"
        right:
          $ref: "#/components/schemas/WholeNumber"
        holds:
          type: boolean
    ReasonStep:
      type: object
      required:
      - code
      - text
      - options
      description: "What decided the vote, and the options that its sentence names"
      properties:
        code:
          type: string
          x-extensible-enum:
          - DRAWN
          - SURVEY
          - QUORUM_MISSED
          - OBJECTION_REACHED
          - OBJECTION_MISSED
          - VETO_REACHED
          - LEVEL
          - LEVEL_DEFEATED
          - NO_SUPPORT
          - APPROVAL_REACHED
          - APPROVAL_MISSED
          - MINIMUM_APPROVAL_MISSED
          - DEFAULT_OPTION_AHEAD
          - AHEAD
          - SEATS_WON
          - SEATS_OPEN
          - BUDGET_GRANTED
          - BUDGET_UNUSED
          - SEALED
          - WITHDRAWN
          - NO_VOTE
          - DEFAULT_OPTION_NOT_BEATEN
          - MAJORITY_NOT_REACHED
          - MINIMUM_NOT_REACHED
          - SECOND_ROUND
          - TIE_RUNOFF
          - TIE_STANDS
          - SEATS_EMPTY
        text:
          type: string
        seats:
          type: integer
          description: Only for SEATS_EMPTY
        reason:
          type: string
          x-extensible-enum:
          - TIE
          - SECOND_ROUND
          - TOO_FEW_VOTES
          - WITHDRAWN
          - NO_CANDIDATE
        options:
          type: array
          items:
            $ref: "#/components/schemas/NamedOption"
    OutcomeStep:
      type: object
      required:
      - code
      - text
      - outcome
      description: How the vote ended
      properties:
        code:
          type: string
          enum:
          - OUTCOME
        text:
          type: string
        outcome:
          $ref: "#/components/schemas/Outcome"
    AddendumRequest:
      type: object
      required:
      - text
      properties:
        text:
          type: string
          minLength: 1
          maxLength: 5000
    Attendee:
      type: object
      required:
      - memberId
      - weight
      properties:
        memberId:
          $ref: "#/components/schemas/UUID"
        weight:
          $ref: "#/components/schemas/WholeNumber"
    Audit:
      type: object
      required:
      - space
      - kind
      - expiresAt
      - showsNames
      - period
      - meetings
      - votes
      - complete
      properties:
        space:
          $ref: "#/components/schemas/AuditedSpace"
        kind:
          $ref: "#/components/schemas/AuditKind"
        expiresAt:
          $ref: "#/components/schemas/Instant"
        showsNames:
          type: boolean
          description: "False for a link from before links showed names: it reads\
            \ only the archive"
        period:
          $ref: "#/components/schemas/AuditPeriod"
          type: object
          description: "The link shows the changes of weights of this time. For a\
            \ period, it is that period"
        meetings:
          type: array
          items:
            $ref: "#/components/schemas/AuditedMeeting"
          description: "The finished meetings, by their starts"
        votes:
          type: array
          items:
            $ref: "#/components/schemas/AuditedVote"
          description: "The decided and canceled votes outside those meetings, by\
            \ their ends"
        complete:
          type: boolean
          description: "False if a period has grown beyond 5,000 votes; the later\
            \ ones are not listed"
    AuditKind:
      type: string
      x-extensible-enum:
      - VOTE
      - MEETING
      - PERIOD
    AuditPeriod:
      type: object
      required:
      - from
      - until
      properties:
        from:
          $ref: "#/components/schemas/Instant"
        until:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Not included
    AuditScope:
      type: object
      properties:
        voteId:
          $ref: "#/components/schemas/UUID"
        meetingId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: Its minutes must be finished
        from:
          $ref: "#/components/schemas/Instant"
          type: string
          description: "Covers the votes that end from this instant on, and their\
            \ meetings"
        until:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Not included. At most ten years after from
    AuditedMeeting:
      type: object
      required:
      - id
      - title
      - startsAt
      - voteIds
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        title:
          type: string
        startsAt:
          $ref: "#/components/schemas/Instant"
        voteIds:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    AuditedMeetingMinutes:
      type: object
      required:
      - meeting
      - record
      - letterCodes
      - names
      - firstMeetingAt
      properties:
        meeting:
          type: object
          description: "As GET /meetings/{id} has it, without how to join"
        record:
          $ref: "#/components/schemas/MeetingRecord"
        letterCodes:
          type: object
          description: "As GET /spaces/{idOrSlug}/meetings/{meetingId}/letter-codes\
            \ has it"
        names:
          type: array
          items:
            $ref: "#/components/schemas/AuditedName"
        firstMeetingAt:
          description: "Of a second meeting: the start of the first"
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
    AuditedName:
      type: object
      required:
      - id
      - name
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        name:
          type: string
    AuditedNamePage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AuditedName"
        nextCursor:
          type:
          - string
          - "null"
    AuditedSpace:
      type: object
      required:
      - id
      - name
      - timeZone
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        name:
          type: string
        timeZone:
          type:
          - string
          - "null"
    AuditedVote:
      type: object
      required:
      - id
      - title
      - endsAt
      - canceled
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        title:
          type: string
        endsAt:
          $ref: "#/components/schemas/Instant"
        canceled:
          type: boolean
          description: A canceled vote has no archive
    AuditedVoteMinutes:
      type: object
      required:
      - proposal
      - result
      - block
      - trustees
      - names
      properties:
        proposal:
          type: object
          description: "The fields of GET /proposals/{id} that minutes state"
        result:
          $ref: "#/components/schemas/ResultView"
        block:
          anyOf:
          - $ref: "#/components/schemas/ElectorateBlock"
          - type: "null"
        trustees:
          type: array
          items:
            $ref: "#/components/schemas/KeyHolder"
        names:
          type: array
          items:
            $ref: "#/components/schemas/AuditedName"
          description: "Of trustees, tellers and excluded members"
    AuditedWeightChange:
      type: object
      required:
      - id
      - changedAt
      - userId
      - name
      - byVote
      - byName
      - before
      - after
      - weightDecimals
      - weightUnit
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        changedAt:
          $ref: "#/components/schemas/Instant"
        userId:
          $ref: "#/components/schemas/UUID"
        name:
          type:
          - string
          - "null"
          description: Null if the account is closed
        byVote:
          type: boolean
          description: Whether a proposal has made the change
        byName:
          type:
          - string
          - "null"
          description: The name of the admin who has made it
        before:
          type:
          - string
          - "null"
          description: Null if the person joined by this change
        after:
          type: string
        weightDecimals:
          type: integer
          format: int32
        weightUnit:
          type:
          - string
          - "null"
    AuditedWeightChangePage:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/AuditedWeightChange"
        nextCursor:
          type:
          - string
          - "null"
    AuditorLink:
      type: object
      required:
      - expiresAt
      - path
      properties:
        expiresAt:
          description: Null if the vote has no link
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        path:
          type:
          - string
          - "null"
          description: The link without the platform's address; only in the answer
            that makes it
    AuditorLinks:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ListedAuditorLink"
    BallotCredential:
      type: object
      required:
      - election
      - credential
      - trustees
      - setup
      - published
      properties:
        election:
          type: string
          description: "The election of Belenios 3.3.0, byte for byte"
        credential:
          type: string
          description: Signs my ballot
        trustees:
          type: string
          description: "All who hold the key, as Belenios lists them, byte for byte"
        setup:
          type: string
          description: "The record SECRET_SETUP, byte for byte. Encrypt only if it\
            \ names this election and is in the log"
        published:
          type: string
          description: "The record PUBLISHED, byte for byte. Encrypt only if it has\
            \ the text and the options that the voter sees, and is in the log"
    BallotPreview:
      type: object
      required:
      - choice
      - outcome
      properties:
        choice:
          $ref: "#/components/schemas/Choice"
        outcome:
          type: string
          description: "FIRST, REPLACE or REPEAT if the ballot would be accepted;\
            \ otherwise the reason why not"
          x-extensible-enum:
          - FIRST
          - REPLACE
          - REPEAT
          - NOT_ELIGIBLE
          - NO_WEIGHT_LEFT
          - ALREADY_VOTED
          - NOT_OPEN
          - NOT_PRESENT
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight that it would have; only if it would be accepted
        replaces:
          type: integer
          format: int32
          description: "The revision that it would replace, or that cannot be replaced"
        state:
          $ref: "#/components/schemas/VoteState"
    BallotRequest:
      type: object
      properties:
        choice:
          $ref: "#/components/schemas/Choice"
          description: "Required, unless the vote is secret"
        reason:
          type:
          - string
          - "null"
          examples:
          - The benches are needed first.
          maxLength: 5000
          description: Why; public with the ballot
        encrypted:
          type: string
          description: "Only for a secret vote, in place of choice and reason: the\
            \ encrypted ballot, as docs/formats/secret-ballots.md describes it"
        voter:
          type: string
          description: "Only in a token vote: the address of the wallet that signs"
        revision:
          type: integer
          format: int32
          description: "Only in a token vote: the revision in the typed data"
          minimum: 1
        signature:
          type: string
          maxLength: 16386
          description: "Only in a token vote: the signature of the typed data, as\
            \ 0x and hexadecimal digits"
        onBehalfOf:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "Only in an open vote of a meeting: the member whose proxy\
            \ I hold, to cast a separate ballot for them"
    BallotStatus:
      type: object
      required:
      - voter
      - ballot
      properties:
        voter:
          description: Null if I am not in the electorate
          anyOf:
          - $ref: "#/components/schemas/VoterView"
            type: object
          - type: "null"
        ballot:
          description: Null if I have not voted
          anyOf:
          - $ref: "#/components/schemas/MyBallot"
            type: object
          - type: "null"
        forGivers:
          type: array
          items:
            $ref: "#/components/schemas/MyBallot"
          description: "The separate ballots that I have cast for givers of proxies,\
            \ unless their own have replaced them; missing if there are none"
    BallotToSign:
      type: object
      required:
      - typedData
      properties:
        typedData:
          $ref: "#/components/schemas/BallotTypedData"
    Bar:
      type: object
      required:
      - base
      - comparison
      - measured
      - left
      - right
      - reached
      properties:
        base:
          $ref: "#/components/schemas/Measure"
        comparison:
          $ref: "#/components/schemas/Comparison"
        measured:
          $ref: "#/components/schemas/ExactNumber"
        left:
          $ref: "#/components/schemas/WholeNumber"
          description: "The measured value, multiplied until it is whole"
        right:
          $ref: "#/components/schemas/WholeNumber"
          description: The required value on the same scale
        reached:
          type: boolean
    CallItemRequest:
      type: object
      properties:
        subjectId:
          type:
          - string
          - "null"
          description: An item or an amendment; null for none
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
    CancelVoteRequest:
      type: object
      required:
      - reason
      properties:
        reason:
          type: string
          minLength: 1
          maxLength: 5000
          description: "For the members, the minutes and the archive"
    CeremonyRequest:
      type: object
      required:
      - round
      - message
      properties:
        round:
          $ref: "#/components/schemas/CeremonyRound"
        message:
          type: string
          maxLength: 32000
          description: "The cert, polynomial or voutput of Belenios 3.3.0, as JSON"
    CeremonyRound:
      type: string
      enum:
      - CERTIFICATE
      - POLYNOMIAL
      - SHARE
    CloseVoteRequest:
      type: object
      properties:
        seconds:
          type: integer
          format: int32
          description: "The time that is left. It is at least 5 seconds, and 20 in\
            \ a secret vote"
          maximum: 3600
          minimum: 0
        paper:
          type: boolean
          description: "Whether the tellers' sheet follows. If not, it is waived in\
            \ your name, unless it has had rows"
    DecidedBy:
      type: string
      x-extensible-enum:
      - SURVEY
      - QUORUM
      - OBJECTION
      - NO_OBJECTION
      - VETO
      - TIE
      - DRAW
      - NO_SUPPORT
      - APPROVAL
      - MINIMUM_APPROVAL
      - DEFAULT_OPTION
      - LEAD
      - SEATS
      - BUDGET
    DecryptionRequest:
      type: object
      required:
      - decryption
      properties:
        decryption:
          type: string
          description: "The partial decryption of Belenios 3.3.0, byte for byte"
    DelegateBallot:
      type: object
      required:
      - choiceText
      - reason
      description: "Missing in a secret vote, and while ballots are hidden"
      properties:
        choiceText:
          type: string
          examples:
          - Against
        reason:
          type:
          - string
          - "null"
    Desk:
      type: object
      required:
      - journal
      - present
      - proxies
      - attendance
      - corrections
      - recent
      - latecomers
      properties:
        journal:
          type: integer
          format: int32
        present:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
        proxies:
          type: array
          items:
            $ref: "#/components/schemas/DeskProxy"
        attendance:
          anyOf:
          - $ref: "#/components/schemas/FloorAttendance"
          - type: "null"
        corrections:
          type: array
          items:
            $ref: "#/components/schemas/DeskCorrection"
        recent:
          type: array
          items:
            $ref: "#/components/schemas/DeskLastAct"
          description: The last act for each of the members whom entries have concerned
            last
        latecomers:
          description: Null unless a vote of a live meeting waits for its outcome
          anyOf:
          - $ref: "#/components/schemas/DeskLatecomers"
            type: object
          - type: "null"
    DeskCorrection:
      type: object
      required:
      - number
      - kind
      - memberId
      - heldAt
      - enteredBy
      - holderId
      - undoes
      properties:
        number:
          type: integer
          format: int32
          description: Names it in a confirmation
        kind:
          $ref: "#/components/schemas/JournalKindResponse"
        memberId:
          $ref: "#/components/schemas/UUID"
        heldAt:
          $ref: "#/components/schemas/Instant"
        enteredBy:
          $ref: "#/components/schemas/UUID"
        holderId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        undoes:
          type:
          - integer
          - "null"
          format: int32
          description: The number of the entry that it would undo
    DeskLastAct:
      type: object
      required:
      - number
      - kind
      - memberId
      - onlyBy
      - discards
      properties:
        number:
          type: integer
          format: int32
          description: Names it in an undo
        kind:
          $ref: "#/components/schemas/JournalKindResponse"
        memberId:
          $ref: "#/components/schemas/UUID"
        onlyBy:
          description: The only person who can undo it; null if any officer can
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        discards:
          type: boolean
          description: Whether it has discarded a correction of this kind
    DeskLatecomers:
      type: object
      required:
      - proposalId
      - memberIds
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        memberIds:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    DeskProxy:
      type: object
      required:
      - number
      - memberId
      - holderId
      - enteredBy
      - confirmed
      - heldAt
      properties:
        number:
          type: integer
          format: int32
          description: Names it in a confirmation
        memberId:
          $ref: "#/components/schemas/UUID"
        holderId:
          $ref: "#/components/schemas/UUID"
        enteredBy:
          $ref: "#/components/schemas/UUID"
        confirmed:
          type: boolean
        heldAt:
          description: "When it was given, if it was entered afterwards"
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
    Electorate:
      type: object
      required:
      - proposalId
      - at
      - state
      - voters
      - totalWeight
      - merkleRoot
      - readyAt
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        at:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Members and weights are those of this instant
        state:
          type: string
          x-extensible-enum:
          - WAITING
          - READY
          - CANCELED
        voters:
          type:
          - integer
          - "null"
          format: int64
          description: "The number of voters, including delegates without own weight,\
            \ and invitees if the rules count them"
        proxies:
          type: integer
          format: int64
          description: How many of them have no own weight. Results and quorums do
            not count these as voters. Missing if there are none
        totalWeight:
          description: The sum of all own weights
          anyOf:
          - $ref: "#/components/schemas/WholeNumber"
          - type: "null"
        merkleRoot:
          description: "RFC 6962 root over the voters' leafHash, sorted by user id;\
            \ those of invitees follow, sorted by inviteeId"
          anyOf:
          - $ref: "#/components/schemas/Sha256"
          - type: "null"
        readyAt:
          anyOf:
          - $ref: "#/components/schemas/Instant"
          - type: "null"
        block:
          $ref: "#/components/schemas/ElectorateBlock"
          type: object
          description: Only in a vote of token holders
        waitingFor:
          $ref: "#/components/schemas/WaitingFor"
          type: string
          description: "Why a vote of token holders has not opened at its start: its\
            \ block is not final yet, the holders are being read, or the nodes fail.\
            \ After a quarter of its time it is canceled"
        ready:
          type: boolean
    ElectorateBlock:
      type: object
      required:
      - number
      - hash
      - time
      description: The final block whose balances and delegates count
      properties:
        number:
          type: integer
          format: int64
        hash:
          type: string
        time:
          $ref: "#/components/schemas/Instant"
    ExtendVoteRequest:
      type: object
      properties:
        endsAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: "If it is missing: the published end, but at least two hours\
            \ from now"
    Floor:
      type: object
      required:
      - meetingId
      - serverTime
      - state
      - version
      - textVersion
      - canJoin
      - itemId
      - subjectId
      - vote
      - votes
      - attendance
      - journal
      - marks
      - waiting
      properties:
        meetingId:
          $ref: "#/components/schemas/UUID"
        serverTime:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Count down to a vote's end from this time
        state:
          type: string
          x-extensible-enum:
          - NOTICED
          - ENDED
          - FINISHED
          - CANCELED
        version:
          type: integer
          format: int64
          description: The meeting's version
        textVersion:
          type: integer
          format: int64
          description: Read the meeting's texts again when this has grown
        canJoin:
          type: boolean
          description: Whether members can check themselves in now
        itemId:
          description: The current item
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        subjectId:
          description: "That item, or the amendment of it that is before the meeting"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        vote:
          description: The last vote on that subject
          anyOf:
          - $ref: "#/components/schemas/FloorVote"
            type: object
          - type: "null"
        votes:
          type: array
          items:
            $ref: "#/components/schemas/FloorVoteState"
          description: "All votes, in the order of their opening"
        attendance:
          description: "Null for a postal meeting, and while the members cannot be\
            \ looked up"
          anyOf:
          - $ref: "#/components/schemas/FloorAttendance"
            type: object
          - type: "null"
        journal:
          type: integer
          format: int32
          description: Grows with each change of attendance or proxies
        marks:
          type: array
          items:
            type: integer
            format: int32
          description: "For each group of members, the value of journal at its last\
            \ change. /me names the caller's group"
        waiting:
          type: integer
          format: int32
          description: The entries at the desk that wait for a second officer
    FloorAttendance:
      type: object
      required:
      - people
      - inPerson
      - represented
      - weight
      - members
      - totalWeight
      - weightDecimals
      - weightUnit
      - quorumReached
      - quorum
      properties:
        people:
          type: integer
          format: int64
          description: The members who are present or represented
        inPerson:
          type: integer
          format: int64
        represented:
          type: integer
          format: int64
        weight:
          $ref: "#/components/schemas/WholeNumber"
        members:
          type: integer
          format: int64
          description: "All who may vote, including invitees"
        totalWeight:
          $ref: "#/components/schemas/WholeNumber"
        weightDecimals:
          type: integer
          format: int32
        weightUnit:
          type:
          - string
          - "null"
        quorumReached:
          type:
          - boolean
          - "null"
          description: Whether they are enough for the meeting's quorum; null if it
            has none
        quorum:
          description: What the meeting's quorum needs; null if it has none
          anyOf:
          - $ref: "#/components/schemas/QuorumNeed"
            type: object
          - type: "null"
    FloorJournal:
      type: object
      required:
      - lines
      properties:
        lines:
          type: array
          items:
            $ref: "#/components/schemas/FloorJournalLine"
    FloorJournalLine:
      type: object
      required:
      - kind
      - memberId
      - holderId
      - at
      - heldAt
      - by
      - confirmedBy
      - number
      - undone
      - undoes
      - postponed
      - carriedFrom
      properties:
        kind:
          $ref: "#/components/schemas/JournalKindResponse"
        memberId:
          $ref: "#/components/schemas/UUID"
        holderId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        at:
          $ref: "#/components/schemas/Instant"
          type: string
          description: When it was entered
        heldAt:
          description: "When it happened, if it was entered afterwards"
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        by:
          $ref: "#/components/schemas/UUID"
        confirmedBy:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        number:
          type: integer
          format: int32
          description: Names it in an undo
        undone:
          type: boolean
          description: "The line does not count: it was undone, or undoes another"
        undoes:
          type:
          - integer
          - "null"
          format: int32
          description: The number of the line that this one repeats and takes back
        postponed:
          type: boolean
          description: "A postponement has taken that line back, and not an officer"
        carriedFrom:
          description: The earlier meeting in which this proxy was given
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
    FloorPhase:
      type: string
      x-extensible-enum:
      - PENDING
      - ACTIVE
      - PAPER
      - TALLYING
      - CLOSED
      - HELD
      - CANCELED
    FloorVote:
      type: object
      required:
      - proposalId
      - itemId
      - amendmentId
      - kind
      - textHash
      - phase
      - outcome
      - startsAt
      - endsAt
      - heldAt
      - closing
      - paper
      - excluded
      - withdrawn
      - voted
      - of
      - tooFewOnline
      - noBallots
      - leftOut
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        itemId:
          $ref: "#/components/schemas/UUID"
        amendmentId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        kind:
          type: string
          x-extensible-enum:
          - FIRST
          - AGAIN
          - SECOND_ROUND
        textHash:
          $ref: "#/components/schemas/Sha256"
        phase:
          $ref: "#/components/schemas/FloorPhase"
        outcome:
          anyOf:
          - $ref: "#/components/schemas/Outcome"
          - type: "null"
        startsAt:
          $ref: "#/components/schemas/Instant"
        endsAt:
          $ref: "#/components/schemas/Instant"
        heldAt:
          description: "When it was held, if it was entered afterwards"
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        closing:
          type: boolean
          description: "Whether it is open, and the chair has set a near end"
        paper:
          type: boolean
          description: Whether the tellers' sheet follows its end
        excluded:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The members who may not vote in it
        withdrawn:
          type: array
          items:
            type: integer
            format: int32
          description: The numbers of the candidates who have withdrawn
        voted:
          type: integer
          format: int64
          description: "The members who have voted, in person or by proxy"
        of:
          type: integer
          format: int64
          description: The members who are present or represented in this vote
        tooFewOnline:
          type: boolean
          description: "Whether it has secret online ballots, but too few to decrypt"
        noBallots:
          type: boolean
          description: "Whether it has ended without a ballot, and so has decided\
            \ nothing"
        leftOut:
          $ref: "#/components/schemas/LeftOut"
    FloorVoteState:
      type: object
      required:
      - proposalId
      - itemId
      - amendmentId
      - phase
      - outcome
      - noBallots
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        itemId:
          $ref: "#/components/schemas/UUID"
        amendmentId:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        phase:
          $ref: "#/components/schemas/FloorPhase"
        outcome:
          anyOf:
          - $ref: "#/components/schemas/Outcome"
          - type: "null"
        noBallots:
          type: boolean
          description: "Whether it has ended without a ballot, and so has decided\
            \ nothing"
    Flow:
      type: object
      required:
      - number
      - ownerId
      - amount
      - path
      - overriddenBy
      properties:
        number:
          type: integer
          format: int32
          description: Its number in the electorate; sourcesRoot hashes the flows
            in this order
        ownerId:
          $ref: "#/components/schemas/UUID"
        ownerAddress:
          type: string
          description: "The owner's wallet, in a vote of token holders"
        amount:
          $ref: "#/components/schemas/WholeNumber"
        path:
          type: array
          items:
            $ref: "#/components/schemas/FlowHop"
          description: The delegates that it passes through; the last one may vote
            with it
        overriddenBy:
          description: "The voter on its path who took it back by voting; null if\
            \ there is none, and while the vote is hidden"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
    FlowHop:
      type: object
      required:
      - delegateId
      - scope
      - basisPoints
      properties:
        delegateId:
          $ref: "#/components/schemas/UUID"
        scope:
          type: string
          examples:
          - TOPIC:parks
          description: "What the delegation is for: EVERYWHERE, SPACE, TOPIC: and\
            \ a label, or PROPOSAL: and an id"
        basisPoints:
          type: integer
          format: int32
          description: "The part that was delegated, in hundredths of a percent"
    HolderStanding:
      type: object
      required:
      - address
      - voterId
      - block
      - ownWeight
      - weight
      - delegate
      - balance
      - reason
      properties:
        address:
          type: string
        voterId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "The id of the address, with or without an account"
        block:
          $ref: "#/components/schemas/ElectorateBlock"
        ownWeight:
          $ref: "#/components/schemas/WholeNumber"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: "The weight of its ballot now; while the vote is hidden, the\
            \ weight at the start"
        delegate:
          type:
          - string
          - "null"
          description: The address that votes with ownWeight unless the holder does
        balance:
          type:
          - string
          - "null"
          pattern: "^[0-9]+$"
          description: "The balance at the block, in the token's smallest unit; null\
            \ if the address is in the electorate, or if the balance cannot be looked\
            \ up"
        reason:
          description: Why the address is not in the electorate; null if balance is
          anyOf:
          - $ref: "#/components/schemas/Unlisted"
            type: string
          - type: "null"
        delegateBallot:
          $ref: "#/components/schemas/DelegateBallot"
    IneligibleReason:
      type: string
      description: "You joined after the vote began; your weight was 0 then; or you\
        \ had only delegated weight, and its owners have voted in person"
      x-extensible-enum:
      - JOINED_LATER
      - NO_WEIGHT
      - NO_WEIGHT_LEFT
    IneligibleVote:
      type: object
      required:
      - proposalId
      - spaceId
      - title
      - endsAt
      - reason
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        title:
          type:
          - string
          - "null"
          description: The title of the proposal; null if it is not known
        endsAt:
          $ref: "#/components/schemas/Instant"
        reason:
          $ref: "#/components/schemas/IneligibleReason"
    IneligibleVoteList:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/IneligibleVote"
    Instant:
      type: string
      format: date-time
      examples:
      - 2022-03-10T16:15:50Z
    JournalKind:
      type: string
      enum:
      - IN
      - OUT
      - PROXY
      - PROXY_ENDED
    JournalRequest:
      type: object
      properties:
        kind:
          $ref: "#/components/schemas/JournalKind"
          type: string
          description: Required without undoes
        memberId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: Required without undoes
        holderId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: Required for PROXY
        heldAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: "When it happened, if it is entered afterwards"
        mayWait:
          type: boolean
          description: "Lets a line that would change a vote wait for a second officer,\
            \ instead of refusing it"
        undoes:
          type: integer
          format: int32
          description: The number of the entry to undo. Only mayWait can go with it
          minimum: 1
    KeyHolder:
      type: object
      required:
      - userId
      - hasOpened
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        hasOpened:
          type: boolean
    LeftOut:
      type: object
      required:
      - excluded
      - represented
      properties:
        excluded:
          type: integer
          format: int64
          description: They are excluded themselves
        represented:
          type: integer
          format: int64
          description: Their proxy holder is excluded
    LetterChoice:
      type: object
      required:
      - proposalId
      - choice
      - setAside
      - editable
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        choice:
          anyOf:
          - $ref: "#/components/schemas/Choice"
          - type: "null"
        setAside:
          type: boolean
          description: "Whether the member has a ballot of their own, which counts\
            \ instead"
        editable:
          type: boolean
    LetterChoiceRequest:
      type: object
      required:
      - proposalId
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        choice:
          $ref: "#/components/schemas/Choice"
        replaces:
          $ref: "#/components/schemas/SeenChoice"
          type: object
          description: "The row as it was read. If it has changed since, the letter\
            \ is refused"
    ListedAuditorLink:
      type: object
      required:
      - id
      - kind
      - title
      - period
      - expiresAt
      properties:
        id:
          $ref: "#/components/schemas/UUID"
          type: string
          description: The id of the vote or the meeting; a period has one of its
            own
        kind:
          $ref: "#/components/schemas/AuditKind"
        title:
          type:
          - string
          - "null"
          description: Of the vote or the meeting
        period:
          anyOf:
          - $ref: "#/components/schemas/AuditPeriod"
          - type: "null"
        expiresAt:
          $ref: "#/components/schemas/Instant"
    ListedVoter:
      type: object
      required:
      - userId
      - ownWeight
      - receivedWeight
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        ownWeight:
          $ref: "#/components/schemas/WholeNumber"
        receivedWeight:
          $ref: "#/components/schemas/WholeNumber"
          description: What others had delegated at the start
        invited:
          type: boolean
          description: True for an invitee who has not joined. Then userId is not
            that of an account
        name:
          type: string
          description: "The name of such an invitee, only for admins and owners"
        address:
          type: string
          description: "The wallet, in a vote of token holders"
    LogKeys:
      type: object
      required:
      - checkpoints
      - receipts
      properties:
        checkpoints:
          type: array
          items:
            $ref: "#/components/schemas/PublishedKey"
          description: "Those that sign or have signed checkpoints, oldest first.\
            \ Each is named like its origin"
        receipts:
          type: array
          items:
            $ref: "#/components/schemas/PublishedKey"
          description: "Those that sign or have signed receipts, oldest first"
    MeetingExtensionRequest:
      type: object
      required:
      - endsAt
      properties:
        endsAt:
          $ref: "#/components/schemas/Instant"
    MeetingForm:
      type: string
      enum:
      - HALL
      - ONLINE
      - HYBRID
      - POSTAL
    MeetingMinutesFacts:
      type: object
      required:
      - record
      - space
      - firstMeetingAt
      - letterCodes
      - trustees
      - names
      properties:
        record:
          $ref: "#/components/schemas/MeetingRecord"
        space:
          $ref: "#/components/schemas/AuditedSpace"
        firstMeetingAt:
          description: "Of a second meeting: the start of the first"
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        letterCodes:
          type: object
          description: "As GET /spaces/{idOrSlug}/meetings/{meetingId}/letter-codes\
            \ has it. Empty for a rehearsal"
        trustees:
          type: object
          additionalProperties:
            type: array
            items:
              $ref: "#/components/schemas/KeyHolder"
          description: By the ids of the secret votes
        names:
          type: array
          items:
            $ref: "#/components/schemas/AuditedName"
          description: "Of all people in the meeting, its journal and these facts"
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
          $ref: "#/components/schemas/VoteKindResponse"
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
    MeetingRecord:
      type: object
      required:
      - meetingId
      - minutes
      - attendees
      - weightDecimals
      - weightUnit
      - votes
      - addenda
      properties:
        meetingId:
          $ref: "#/components/schemas/UUID"
        minutes:
          description: Null until the minutes are finished
          anyOf:
          - $ref: "#/components/schemas/MinutesSeal"
            type: object
          - type: "null"
        attendees:
          type: array
          items:
            $ref: "#/components/schemas/Attendee"
          description: The voters who are in the journal or have attended a vote
        weightDecimals:
          type: integer
          format: int32
          description: Of the attendees' weights
        weightUnit:
          type:
          - string
          - "null"
        votes:
          type: array
          items:
            $ref: "#/components/schemas/MeetingVoteRecord"
        addenda:
          type: array
          items:
            type: string
          description: "The records of the addenda, byte for byte. The public log\
            \ has the SHA-256 of each"
    MeetingVoteRecord:
      type: object
      required:
      - proposalId
      - outcome
      - resultHash
      - startsAt
      - endsAt
      - heldAt
      - excluded
      - present
      - paper
      - removedRows
      - waivedBy
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        outcome:
          type:
          - string
          - "null"
          description: "As in its result, or CANCELED; null until then"
        resultHash:
          anyOf:
          - $ref: "#/components/schemas/Sha256"
          - type: "null"
        startsAt:
          $ref: "#/components/schemas/Instant"
        endsAt:
          $ref: "#/components/schemas/Instant"
        heldAt:
          description: "When it was held, if it was entered afterwards"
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
        present:
          description: Null until its ballots are final
          anyOf:
          - $ref: "#/components/schemas/VoteAttendance"
            type: object
          - type: "null"
        paper:
          description: "Null without a confirmed sheet, and until the outcome"
          anyOf:
          - $ref: "#/components/schemas/PaperCount"
            type: object
          - type: "null"
        removedRows:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: "The voters who had a row on its sheet, and are not on a confirmed\
            \ one"
        waivedBy:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: "The officers who decided to count without paper, first the\
            \ one who asked"
    MinutesSeal:
      type: object
      required:
      - journalHash
      - notesHash
      - recordHash
      - finishedAt
      - finishedBy
      properties:
        journalHash:
          $ref: "#/components/schemas/Sha256"
        notesHash:
          $ref: "#/components/schemas/Sha256"
        recordHash:
          $ref: "#/components/schemas/Sha256"
        finishedAt:
          $ref: "#/components/schemas/Instant"
        finishedBy:
          $ref: "#/components/schemas/UUID"
    MissingVoters:
      type: object
      required:
      - memberIds
      properties:
        memberIds:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    MyBallot:
      type: object
      required:
      - proposalId
      - voterId
      - revision
      - choice
      - reason
      - weight
      - castWeight
      - ballotHash
      - castAt
      - receipt
      - receiptSignature
      - keyFingerprint
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        voterId:
          $ref: "#/components/schemas/UUID"
        revision:
          type: integer
          format: int32
          description: "Counts the voter's ballots on this proposal, from 1"
        choice:
          $ref: "#/components/schemas/Choice"
        reason:
          type:
          - string
          - "null"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight that it has now
        castWeight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight that it had when it was cast; more than weight if
            delegators have voted since
        ballotHash:
          $ref: "#/components/schemas/Sha256"
          description: The SHA-256 of the ballot as it was recorded
        castAt:
          $ref: "#/components/schemas/Instant"
        receipt:
          $ref: "#/components/schemas/Receipt"
          type: object
        receiptSignature:
          type: string
          description: "The signature of the receipt, by a key of /log/keys"
        keyFingerprint:
          type:
          - string
          - "null"
          description: The fingerprint of the log's key; null for a ballot from before
            the log
    MyFloor:
      type: object
      required:
      - present
      - weight
      - proxy
      - holds
      - journal
      - mark
      - uncounted
      properties:
        present:
          type: boolean
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: The member's own weight
        proxy:
          description: The holder of the member's proxy
          anyOf:
          - $ref: "#/components/schemas/ProxyPartner"
            type: object
          - type: "null"
        holds:
          type: array
          items:
            $ref: "#/components/schemas/ProxyPartner"
          description: The members whose proxies the member holds
        journal:
          type: integer
          format: int32
        mark:
          type: integer
          format: int32
          description: "Read this again when the floor's marks[mark] is greater than\
            \ journal"
        uncounted:
          description: Why the proxy that the member has given does not count now
          anyOf:
          - $ref: "#/components/schemas/UncountedProxy"
            type: object
          - type: "null"
    MyVote:
      type: object
      required:
      - proposalId
      - spaceId
      - title
      - choice
      - choiceText
      - firstCastAt
      - state
      - endsAt
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        title:
          type:
          - string
          - "null"
          description: The title of the proposal; null if it cannot be found at the
            moment
        choice:
          $ref: "#/components/schemas/Choice"
        choiceText:
          type: string
          examples:
          - For
          description: The choice in the words of the proposal
        firstCastAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: When you first voted on it
        state:
          $ref: "#/components/schemas/VoteState"
        stoppedAs:
          type: string
          description: Present if the proposal was stopped after its result
          x-extensible-enum:
          - VETOED
          - CANCELED
        endsAt:
          $ref: "#/components/schemas/Instant"
        meeting:
          $ref: "#/components/schemas/MeetingPart"
          type: object
          description: Its place in a meeting. Missing in other votes.
    OpenVoteRequest:
      type: object
      required:
      - subjectId
      properties:
        subjectId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "An item, or an admitted amendment"
        textHash:
          type: string
          maxLength: 64
          description: The hash of the text that the chair sees; required for a first
            vote
        kind:
          $ref: "#/components/schemas/VoteKind"
          type: string
          description: FIRST if it is missing
        excluded:
          type: array
          maxItems: 200
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: "The members who may not vote in it. By default, those of the\
            \ item's last vote, or of the notice"
        heldAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: "When it was held on paper, if it is entered afterwards"
    PageFlow:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/Flow"
        nextCursor:
          type:
          - string
          - "null"
    PageListedVoter:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/ListedVoter"
        nextCursor:
          type:
          - string
          - "null"
    PageMyBallot:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MyBallot"
        nextCursor:
          type:
          - string
          - "null"
    PageMyVote:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/MyVote"
        nextCursor:
          type:
          - string
          - "null"
    PagePendingVote:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PendingVote"
        nextCursor:
          type:
          - string
          - "null"
    PagePublicBallot:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/PublicBallot"
        nextCursor:
          type:
          - string
          - "null"
    PageVoterBallot:
      type: object
      required:
      - items
      - nextCursor
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/VoterBallot"
        nextCursor:
          type:
          - string
          - "null"
        participation:
          $ref: "#/components/schemas/Participation"
    PaperCount:
      type: object
      required:
      - way
      - urn
      - enteredBy
      - confirmedBy
      - confirmedAt
      - ballots
      - weight
      - setAside
      properties:
        way:
          $ref: "#/components/schemas/PaperWay"
        urn:
          description: Null for a sheet with a choice for each voter
          anyOf:
          - $ref: "#/components/schemas/UrnTotals"
            type: object
          - type: "null"
        enteredBy:
          $ref: "#/components/schemas/UUID"
        confirmedBy:
          $ref: "#/components/schemas/UUID"
        confirmedAt:
          $ref: "#/components/schemas/Instant"
        ballots:
          type: integer
          format: int64
        weight:
          $ref: "#/components/schemas/WholeNumber"
        setAside:
          type: array
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: The voters on the sheet whose own ballot counts instead
    PaperLetter:
      type: object
      required:
      - memberId
      - choices
      properties:
        memberId:
          $ref: "#/components/schemas/UUID"
        choices:
          type: array
          items:
            $ref: "#/components/schemas/LetterChoice"
    PaperLetterRequest:
      type: object
      required:
      - choices
      properties:
        choices:
          type: array
          maxItems: 200
          items:
            $ref: "#/components/schemas/LetterChoiceRequest"
    PaperWay:
      type: string
      x-extensible-enum:
      - PAPER
      - HANDS
    Participation:
      type: object
      required:
      - voted
      - eligible
      description: Counts the last 20 closed votes of a token space. Only on the first
        page
      properties:
        voted:
          type: integer
          format: int32
          description: The votes in which the address has cast a ballot
        eligible:
          type: integer
          format: int32
          description: The votes in which it could
    PendingVote:
      type: object
      required:
      - proposalId
      - spaceId
      - title
      - startsAt
      - endsAt
      - weight
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        spaceId:
          $ref: "#/components/schemas/UUID"
        title:
          type:
          - string
          - "null"
          description: The title of the proposal; null if it cannot be found at the
            moment
        startsAt:
          $ref: "#/components/schemas/Instant"
        endsAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: The rules of the proposal may move it
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight that the ballot would have now
        weightDecimals:
          type: integer
          format: int32
          examples:
          - 2
          description: The decimals of that weight. Missing if it has none
        weightUnit:
          type: string
          examples:
          - shares
          description: What the weight is called
        delegateVoted:
          type: boolean
          description: True if my delegate has a visible ballot in this vote of token
            holders
    ProxyConfirmationRequest:
      type: object
      required:
      - numbers
      properties:
        numbers:
          type: array
          maxItems: 1000
          minItems: 1
          items:
            type: integer
            format: int32
            minimum: 1
        discard:
          type: boolean
          description: Drops them instead. Their own author can do that too
    ProxyPartner:
      type: object
      required:
      - id
      - name
      - weight
      - confirmed
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        name:
          type: string
        weight:
          $ref: "#/components/schemas/WholeNumber"
        confirmed:
          type: boolean
          description: False while it waits for a second officer
    ProxyRequest:
      type: object
      required:
      - holderId
      properties:
        holderId:
          $ref: "#/components/schemas/UUID"
    PublicBallot:
      type: object
      required:
      - voterId
      - revision
      - choice
      - reason
      - weight
      - castWeight
      - ballotHash
      - castAt
      properties:
        voterId:
          $ref: "#/components/schemas/UUID"
        address:
          type: string
          description: The wallet that has signed; only in a token vote
        revision:
          type: integer
          format: int32
          description: "Counts the voter's ballots on this proposal, from 1"
        choice:
          $ref: "#/components/schemas/Choice"
        reason:
          type:
          - string
          - "null"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight that it has now
        castWeight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight that it had when it was cast; more than weight if
            delegators have voted since
        ballotHash:
          $ref: "#/components/schemas/Sha256"
          description: The SHA-256 of the ballot as it was recorded
        castAt:
          $ref: "#/components/schemas/Instant"
        castBy:
          $ref: "#/components/schemas/UUID"
          type: string
          description: The proxy holder who has cast it in the voter's name
    PublishedKey:
      type: object
      required:
      - key
      - fromSize
      - since
      properties:
        key:
          type: string
          description: "A verifier key of C2SP signed-note: name+id+key"
        fromSize:
          type: integer
          format: int64
          description: The number of entries when it was published
        since:
          $ref: "#/components/schemas/Instant"
    QuorumMeasure:
      type: string
      x-extensible-enum:
      - PEOPLE
      - IN_PERSON
      - WEIGHT
    QuorumNeed:
      type: object
      required:
      - measure
      - least
      properties:
        measure:
          $ref: "#/components/schemas/QuorumMeasure"
          type: string
          description: The field of the attendance that must reach it
        least:
          $ref: "#/components/schemas/WholeNumber"
    Receipt:
      type: object
      required:
      - proposalId
      - voterId
      - revision
      - choice
      - reasonHash
      - weight
      - rulesHash
      - nonce
      - castAt
      - ballotHash
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        voterId:
          $ref: "#/components/schemas/UUID"
        revision:
          type: integer
          format: int32
          description: "Counts the voter's ballots on this proposal, from 1"
        choice:
          $ref: "#/components/schemas/Choice"
        reasonHash:
          description: "Of the reason, where there is one"
          anyOf:
          - $ref: "#/components/schemas/Sha256"
          - type: "null"
        weight:
          $ref: "#/components/schemas/WholeNumber"
        rulesHash:
          $ref: "#/components/schemas/Sha256"
          description: Of the proposal's frozen rules
        nonce:
          type: string
          examples:
          - 5f1c9be03a7d42f8a6c1de9470b2835e
          description: "32 random hexadecimal digits, so that the choice cannot be\
            \ guessed from the hash"
        castAt:
          $ref: "#/components/schemas/Instant"
        ballotHash:
          $ref: "#/components/schemas/Sha256"
          description: Of the receipt's other fields in canonical form (RFC 8785)
        signatureHash:
          $ref: "#/components/schemas/Sha256"
          description: Of the bytes of the wallet's signature; only in a token vote
        signatureBlock:
          $ref: "#/components/schemas/WholeNumber"
          description: The block at which a contract wallet accepted the signature
        castBy:
          $ref: "#/components/schemas/UUID"
          type: string
          description: The proxy holder who has cast it in the voter's name; only
            in a meeting
    ResultView:
      type: object
      required:
      - proposalId
      - outcome
      - decidedBy
      - result
      - resultHash
      - certifiedAt
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        outcome:
          $ref: "#/components/schemas/Outcome"
        decidedBy:
          $ref: "#/components/schemas/DecidedBy"
        emptySeats:
          $ref: "#/components/schemas/EmptySeatsList"
        result:
          $ref: "#/components/schemas/ResultDocument"
        resultHash:
          $ref: "#/components/schemas/Sha256"
        certifiedAt:
          $ref: "#/components/schemas/Instant"
        explanation:
          type: array
          items:
            type: string
          description: "With explain=true: a sentence for each step of the arithmetic"
        steps:
          $ref: "#/components/schemas/Steps"
        paper:
          $ref: "#/components/schemas/PaperCount"
          type: object
          description: Only if tellers have entered ballots
    Score:
      type: object
      required:
      - choice
      - label
      - score
      - share
      properties:
        choice:
          type: integer
          format: int32
          description: "The option's number, from 1"
        label:
          type: string
        score:
          $ref: "#/components/schemas/DecimalNumber"
        share:
          $ref: "#/components/schemas/DecimalNumber"
          description: "The share of the weight cast, rounded to six decimals for\
            \ display"
    SecretStep:
      type: string
      x-extensible-enum:
      - VOTING
      - ADDING
      - AWAITING_TRUSTEES
      - OPENED
      - CANCELED
    SecretVote:
      type: object
      required:
      - step
      - ballots
      - voters
      - trustees
      - threshold
      - openBy
      properties:
        step:
          $ref: "#/components/schemas/SecretStep"
        ballots:
          type: integer
          format: int64
          description: The number of ballots that count
        voters:
          type: integer
          format: int64
          description: The size of the electorate
        trustees:
          type: array
          items:
            $ref: "#/components/schemas/KeyHolder"
          description: "The trustees, by their seats; none if the server alone holds\
            \ the key"
        threshold:
          type: integer
          format: int32
          description: How many of them must open the result
        openBy:
          $ref: "#/components/schemas/Instant"
          type: string
          description: The vote is canceled if its result is not opened by then
    SeenChoice:
      type: object
      properties:
        choice:
          $ref: "#/components/schemas/Choice"
    Sheet:
      type: object
      required:
      - proposalId
      - state
      - version
      - awaited
      - dueAt
      - hands
      - urnOnly
      - urnPossible
      - enteredBy
      - confirmedBy
      - missing
      - rows
      - weight
      - urn
      - fewVoters
      - tooFewOnline
      - corrections
      - correctedUrn
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        state:
          $ref: "#/components/schemas/SheetState"
        version:
          type: integer
          format: int32
          description: "Counts the edits, from 0"
        awaited:
          type: boolean
          description: Whether the vote has ended and waits for it
        dueAt:
          description: When the vote is canceled if it still waits
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
        hands:
          type: boolean
          description: Whether it is a show of hands
        urnOnly:
          type: boolean
          description: "Whether the vote is secret, so that rows have no choice"
        urnPossible:
          type: boolean
          description: Whether totals can decide the vote
        enteredBy:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        confirmedBy:
          anyOf:
          - $ref: "#/components/schemas/UUID"
          - type: "null"
        missing:
          type: array
          items:
            $ref: "#/components/schemas/SheetVoter"
          description: "The voters in the hall without a ballot of their own; by post,\
            \ all without one"
        rows:
          type: array
          items:
            $ref: "#/components/schemas/SheetRow"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: Of all rows that count
        urn:
          anyOf:
          - $ref: "#/components/schemas/UrnTotals"
          - type: "null"
        fewVoters:
          type: boolean
          description: Whether the urn has so few voters that its totals give choices
            away
        tooFewOnline:
          type: boolean
          description: Whether the vote has too few secret online ballots for a result
        corrections:
          type: array
          items:
            $ref: "#/components/schemas/SheetCorrection"
          description: "The rows that were removed, and those that another officer\
            \ than their author has changed"
        correctedUrn:
          description: "The totals that another officer has changed, while the sheet\
            \ can still count"
          anyOf:
          - $ref: "#/components/schemas/TotalsCorrection"
            type: object
          - type: "null"
    SheetCorrection:
      type: object
      required:
      - voterId
      - choice
      - enteredBy
      - changedBy
      - removed
      properties:
        voterId:
          $ref: "#/components/schemas/UUID"
        choice:
          anyOf:
          - $ref: "#/components/schemas/Choice"
          - type: "null"
        enteredBy:
          $ref: "#/components/schemas/UUID"
        changedBy:
          $ref: "#/components/schemas/UUID"
        removed:
          type: boolean
          description: Whether the voter has no row now
    SheetRequest:
      type: object
      required:
      - version
      properties:
        version:
          type: integer
          format: int32
          description: The version that you have edited
        rows:
          type: array
          items:
            $ref: "#/components/schemas/SheetRowRequest"
          description: Replaces all rows. Without it they stay
        urn:
          $ref: "#/components/schemas/UrnTotals"
          type: object
          description: "Makes it an urn, whose rows have no choice"
        hands:
          type: boolean
          description: Whether it is a show of hands
    SheetRow:
      type: object
      required:
      - voterId
      - choice
      - weight
      - setAside
      properties:
        voterId:
          $ref: "#/components/schemas/UUID"
        choice:
          anyOf:
          - $ref: "#/components/schemas/Choice"
          - type: "null"
        weight:
          $ref: "#/components/schemas/WholeNumber"
        setAside:
          type: boolean
          description: "Whether the voter has a ballot of their own, which counts\
            \ instead"
    SheetRowRequest:
      type: object
      required:
      - voterId
      properties:
        voterId:
          $ref: "#/components/schemas/UUID"
        choice:
          $ref: "#/components/schemas/Choice"
    SheetState:
      type: string
      x-extensible-enum:
      - DRAFT
      - HANDED_OVER
      - CONFIRMED
      - WAIVED
    SheetVersion:
      type: object
      required:
      - version
      properties:
        version:
          type: integer
          format: int32
    SheetVoter:
      type: object
      required:
      - voterId
      - weight
      - holderId
      - ownWeight
      properties:
        voterId:
          $ref: "#/components/schemas/UUID"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: With the proxies of givers who have no ballot of their own
        holderId:
          description: "Who has this voter's own weight, unless the voter gets a row"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        ownWeight:
          $ref: "#/components/schemas/WholeNumber"
    TallyView:
      type: object
      required:
      - proposalId
      - state
      - endsAt
      - asOf
      - ballots
      - weight
      - scores
      - quorum
      - approval
      - minimumApproval
      - veto
      - leading
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        state:
          $ref: "#/components/schemas/VoteState"
        endsAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: The current end; the rules may move it
        asOf:
          $ref: "#/components/schemas/Instant"
          type: string
          description: Every ballot that was acknowledged by then is counted
        ballots:
          type: integer
          format: int64
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: The weight of all ballots
        scores:
          type: array
          items:
            $ref: "#/components/schemas/Score"
        quorum:
          $ref: "#/components/schemas/Bar"
        approval:
          anyOf:
          - $ref: "#/components/schemas/Bar"
          - type: "null"
        minimumApproval:
          anyOf:
          - $ref: "#/components/schemas/Bar"
          - type: "null"
        veto:
          anyOf:
          - $ref: "#/components/schemas/Bar"
          - type: "null"
        leading:
          type:
          - integer
          - "null"
          format: int32
          description: "The option with the highest score, if there is one"
    TotalsCorrection:
      type: object
      required:
      - urn
      - enteredBy
      - changedBy
      properties:
        urn:
          $ref: "#/components/schemas/UrnTotals"
        enteredBy:
          $ref: "#/components/schemas/UUID"
        changedBy:
          $ref: "#/components/schemas/UUID"
    Trustee:
      type: object
      required:
      - userId
      - hasSent
      - hasLeft
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
        hasSent:
          type: boolean
          description: Whether the message of the present round is there
        hasLeft:
          type: boolean
          description: Whether the trustee is no longer a member of the space
    TrusteeGroup:
      type: object
      required:
      - id
      - threshold
      - namedBy
      - namedAt
      - round
      - trustees
      - certificates
      - polynomials
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        threshold:
          type: integer
          format: int32
          description: How many must open a result
        namedBy:
          $ref: "#/components/schemas/UUID"
        namedAt:
          $ref: "#/components/schemas/Instant"
        round:
          description: Null when the ceremony is over
          anyOf:
          - $ref: "#/components/schemas/CeremonyRound"
            type: string
          - type: "null"
        trustees:
          type: array
          items:
            $ref: "#/components/schemas/Trustee"
          description: By their seats
        certificates:
          type: array
          items:
            type: string
          description: "The messages of the first round, once all are there"
        polynomials:
          type: array
          items:
            type: string
          description: "Those of the second round; only for the trustees themselves,\
            \ during the third"
    TrusteeReminder:
      type: object
      required:
      - userId
      properties:
        userId:
          $ref: "#/components/schemas/UUID"
    TrusteeShare:
      type: object
      required:
      - share
      properties:
        share:
          type: string
          description: Encrypted; only the trustee's code opens it
    Trustees:
      type: object
      required:
      - ready
      - forming
      properties:
        ready:
          description: Those who hold the key of secret votes that open now; null
            if the server alone does
          anyOf:
          - $ref: "#/components/schemas/TrusteeGroup"
            type: object
          - type: "null"
        forming:
          description: Those whose ceremony is not over
          anyOf:
          - $ref: "#/components/schemas/TrusteeGroup"
            type: object
          - type: "null"
    TrusteesRequest:
      type: object
      required:
      - userIds
      - threshold
      properties:
        userIds:
          type: array
          maxItems: 9
          minItems: 2
          items:
            type: string
            format: uuid
            pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
          description: Members of the space
        threshold:
          type: integer
          format: int32
          description: How many of them must open a result; more than half
          minimum: 2
    UUID:
      type: string
      format: uuid
      pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    UncountedProxy:
      type: object
      required:
      - cause
      - holderId
      - proposalId
      properties:
        cause:
          $ref: "#/components/schemas/UncountedProxyCause"
        holderId:
          $ref: "#/components/schemas/UUID"
        proposalId:
          description: "The vote that began before the proxy, for GIVEN_DURING_VOTE"
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
    UncountedProxyCause:
      type: string
      x-extensible-enum:
      - UNCONFIRMED
      - HOLDER_NO_MEMBER
      - HOLDER_GAVE_PROXY
      - HOLDER_NOT_IN
      - HOLDER_LEFT
      - GIVEN_DURING_VOTE
    Unlisted:
      type: string
      x-extensible-enum:
      - NO_BALANCE
      - BELOW_MINIMUM
      - EXCLUDED
    UrnTotals:
      type: object
      required:
      - totals
      - blank
      properties:
        totals:
          type: array
          items:
            type: string
            pattern: "^[0-9]{1,60}$"
          description: One for each option
        blank:
          type: string
          examples:
          - "0"
          pattern: "^[0-9]{1,60}$"
          description: Blank and spoiled slips
    VoteAttendance:
      type: object
      required:
      - voters
      - weight
      - inPerson
      - represented
      properties:
        voters:
          type: integer
          format: int64
        weight:
          $ref: "#/components/schemas/WholeNumber"
        inPerson:
          type: integer
          format: int64
        represented:
          type: integer
          format: int64
    VoteEnd:
      type: object
      required:
      - proposalId
      - endsAt
      - serverTime
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        endsAt:
          $ref: "#/components/schemas/Instant"
        serverTime:
          $ref: "#/components/schemas/Instant"
    VoteKind:
      type: string
      enum:
      - FIRST
      - AGAIN
      - SECOND_ROUND
    VoteOverview:
      type: object
      required:
      - pending
      - voted
      - ineligible
      - summaries
      properties:
        pending:
          $ref: "#/components/schemas/PagePendingVote"
          type: object
          description: The first page of /users/me/pending-votes
        voted:
          type: array
          items:
            $ref: "#/components/schemas/MyVote"
          description: "The first page of /users/me/votes, without the open votes\
            \ of meetings"
        ineligible:
          type:
          - array
          - "null"
          items:
            $ref: "#/components/schemas/IneligibleVote"
          description: As /users/me/ineligible-votes; null if it cannot be found at
            the moment
        summaries:
          type: array
          items:
            $ref: "#/components/schemas/VoteSummary"
          description: Those of the pending votes and of those that I have voted on
    VoteStanding:
      type: object
      required:
      - ballots
      - voters
      - quorum
      - leading
      - winners
      - shares
      properties:
        ballots:
          type: integer
          format: int64
        voters:
          type: integer
          format: int64
          description: The size of the electorate
        quorum:
          $ref: "#/components/schemas/Bar"
        leading:
          type:
          - string
          - "null"
          description: "The label of the option with the highest score, if there is\
            \ one"
        winners:
          type: array
          items:
            type: string
          description: The labels of the options that won; empty until the result
            is certified
        shares:
          type: array
          items:
            type: integer
            format: int32
          description: "Each option's part of the sum of all scores, in thousandths,\
            \ for drawing. Empty if no option has a score"
    VoteSummary:
      type: object
      required:
      - proposalId
      - authorId
      - system
      - state
      - voted
      - hidden
      - standing
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        authorId:
          description: Null if it cannot be found at the moment
          anyOf:
          - $ref: "#/components/schemas/UUID"
            type: string
          - type: "null"
        system:
          type: string
          examples:
          - basic
          description: The voting system
        state:
          $ref: "#/components/schemas/VoteState"
        voted:
          type: boolean
          description: Whether you have a ballot; false without an access token
        hidden:
          type: boolean
          description: Whether the rules hide the tally at the moment
        standing:
          description: "Null before the vote opens, while it is hidden, and if it\
            \ was canceled"
          anyOf:
          - $ref: "#/components/schemas/VoteStanding"
            type: object
          - type: "null"
    VoteSummaryList:
      type: object
      required:
      - items
      properties:
        items:
          type: array
          items:
            $ref: "#/components/schemas/VoteSummary"
    VoterBallot:
      type: object
      required:
      - proposalId
      - title
      - state
      - endsAt
      - choice
      - choiceText
      - reason
      - weight
      - weightDecimals
      - weightUnit
      - firstCastAt
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        title:
          type:
          - string
          - "null"
          description: The title of the proposal; null if it cannot be found at the
            moment
        state:
          $ref: "#/components/schemas/VoteState"
        endsAt:
          $ref: "#/components/schemas/Instant"
        choice:
          $ref: "#/components/schemas/Choice"
        choiceText:
          type: string
          examples:
          - For
          description: The choice in the words of the proposal
        reason:
          type:
          - string
          - "null"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: "The weight that it has now, with delegated weight"
        weightDecimals:
          type: integer
          format: int32
          description: How many digits of the weight are decimals
        weightUnit:
          type:
          - string
          - "null"
        firstCastAt:
          $ref: "#/components/schemas/Instant"
          type: string
          description: When the voter first voted on it
    VoterView:
      type: object
      required:
      - proposalId
      - userId
      - ownWeight
      - receivedWeight
      - overriddenWeight
      - weight
      - leafHash
      - sourcesRoot
      - received
      - given
      properties:
        proposalId:
          $ref: "#/components/schemas/UUID"
        userId:
          $ref: "#/components/schemas/UUID"
        address:
          type: string
          description: "The wallet, in a vote of token holders; leafHash covers it"
        inviteeId:
          $ref: "#/components/schemas/UUID"
          type: string
          description: "Only for a voter who was an invitee at the start: the id that\
            \ leafHash has in place of userId"
        ownWeight:
          $ref: "#/components/schemas/WholeNumber"
        receivedWeight:
          $ref: "#/components/schemas/WholeNumber"
          description: "Delegated by others, as it was frozen"
        overriddenWeight:
          description: The part of receivedWeight that delegators have taken back
            by voting in person; null while the vote is hidden
          anyOf:
          - $ref: "#/components/schemas/WholeNumber"
          - type: "null"
        weight:
          $ref: "#/components/schemas/WholeNumber"
          description: "The weight of the voter's ballot now; while the vote is hidden,\
            \ the weight at the start"
        leafHash:
          $ref: "#/components/schemas/Sha256"
          description: The entry's leaf under the electorate's merkleRoot
        sourcesRoot:
          description: RFC 6962 root over all received flows
          anyOf:
          - $ref: "#/components/schemas/Sha256"
          - type: "null"
        received:
          type: array
          items:
            $ref: "#/components/schemas/Flow"
          description: The first 100 received flows; all of them are under /received
        given:
          type: array
          items:
            $ref: "#/components/schemas/Flow"
          description: "The flows of the voter's own weight to delegates, who vote\
            \ with it unless the voter does"
    WaitingFor:
      type: string
      x-extensible-enum:
      - FINALITY
      - HOLDERS
      - NODES
    Withdrawals:
      type: object
      required:
      - withdrawn
      properties:
        withdrawn:
          type: array
          items:
            type: integer
            format: int32
          description: "The numbers of the candidates, from 1"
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
          - already-voted
          - amendment-decided
          - amendment-undecided
          - bad-gateway
          - chain-unavailable
          - forbidden
          - gateway-timeout
          - headers-too-large
          - idempotency-key-reused
          - internal-error
          - invalid-ballot
          - invalid-sheet
          - invalid-signature
          - invalid-trustee-message
          - item-voted
          - join-closed
          - journal-full
          - malformed-request
          - meeting-full
          - meeting-state
          - method-not-allowed
          - no-result
          - no-second-round
          - no-weight-left
          - not-acceptable
          - not-eligible
          - not-found
          - not-present
          - payload-too-large
          - precondition-failed
          - precondition-required
          - proxy-chain
          - proxy-changed
          - proxy-limit
          - request-timeout
          - result-not-ready
          - result-sealed
          - second-officer-needed
          - secret-vote
          - sheet-changed
          - sheet-closed
          - sheet-not-due
          - sheet-not-empty
          - sheet-not-handed-over
          - signature-required
          - space-closed
          - state-conflict
          - text-changed
          - too-many-requests
          - unauthenticated
          - unavailable
          - unsupported-media-type
          - uri-too-long
          - vote-open
          - vote-undecided
          - withdrawal-not-allowed
          - wrong-revision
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
    JournalKindResponse:
      type: string
      x-extensible-enum:
      - IN
      - OUT
      - PROXY
      - PROXY_ENDED
    VoteKindResponse:
      type: string
      x-extensible-enum:
      - FIRST
      - AGAIN
      - SECOND_ROUND
  securitySchemes:
    accessToken:
      description: The access token of a sign-in
      type: http
      scheme: bearer
      bearerFormat: JWT
  responses:
    ChainUnavailable:
      description: chain-unavailable
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            chain-unavailable:
              $ref: "#/components/examples/ChainUnavailable"
    Forbidden:
      description: forbidden
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            forbidden:
              $ref: "#/components/examples/Forbidden"
    InternalError:
      description: internal-error
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            internal-error:
              $ref: "#/components/examples/InternalError"
    InvalidBallot:
      description: invalid-ballot
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-ballot:
              $ref: "#/components/examples/InvalidBallot"
    InvalidSheet:
      description: invalid-sheet
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-sheet:
              $ref: "#/components/examples/InvalidSheet"
    InvalidTrusteeMessage:
      description: invalid-trustee-message
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            invalid-trustee-message:
              $ref: "#/components/examples/InvalidTrusteeMessage"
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
    NotEligible:
      description: not-eligible
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            not-eligible:
              $ref: "#/components/examples/NotEligible"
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
    ResultSealed:
      description: result-sealed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            result-sealed:
              $ref: "#/components/examples/ResultSealed"
    SecondOfficerNeeded:
      description: second-officer-needed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            second-officer-needed:
              $ref: "#/components/examples/SecondOfficerNeeded"
    SecretVote:
      description: secret-vote
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            secret-vote:
              $ref: "#/components/examples/SecretVote"
    SheetClosed:
      description: sheet-closed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            sheet-closed:
              $ref: "#/components/examples/SheetClosed"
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
    WithdrawalNotAllowed:
      description: withdrawal-not-allowed
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            withdrawal-not-allowed:
              $ref: "#/components/examples/WithdrawalNotAllowed"
  examples:
    AlreadyVoted:
      value:
        type: urn:rechain-dao:problem:already-voted
        title: Your ballot on this proposal cannot be changed
        status: 409
        detail: Explains what is wrong with this request.
        code: already-voted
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
    ChainUnavailable:
      value:
        type: urn:rechain-dao:problem:chain-unavailable
        title: The signature cannot be checked on the chain at the moment
        status: 424
        detail: Explains what is wrong with this request.
        code: chain-unavailable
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
    InternalError:
      value:
        type: urn:rechain-dao:problem:internal-error
        title: Unexpected error
        status: 500
        detail: Explains what is wrong with this request.
        code: internal-error
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidBallot:
      value:
        type: urn:rechain-dao:problem:invalid-ballot
        title: The ballot breaks a rule of its voting system
        status: 422
        detail: Explains what is wrong with this request.
        code: invalid-ballot
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidSheet:
      value:
        type: urn:rechain-dao:problem:invalid-sheet
        title: The sheet does not fit the vote
        status: 422
        detail: Explains what is wrong with this request.
        code: invalid-sheet
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidSignature:
      value:
        type: urn:rechain-dao:problem:invalid-signature
        title: The voter's wallet has not signed this ballot
        status: 403
        detail: Explains what is wrong with this request.
        code: invalid-signature
        traceId: 0af7651916cd43dd8448eb211c80319c
    InvalidTrusteeMessage:
      value:
        type: urn:rechain-dao:problem:invalid-trustee-message
        title: "A trustee's message does not have its form, or its proof is false"
        status: 422
        detail: Explains what is wrong with this request.
        code: invalid-trustee-message
        traceId: 0af7651916cd43dd8448eb211c80319c
    ItemVoted:
      value:
        type: urn:rechain-dao:problem:item-voted
        title: The item has been put to the vote
        status: 409
        detail: Explains what is wrong with this request.
        code: item-voted
        traceId: 0af7651916cd43dd8448eb211c80319c
    JoinClosed:
      value:
        type: urn:rechain-dao:problem:join-closed
        title: You cannot check yourself in now
        status: 409
        detail: Explains what is wrong with this request.
        code: join-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    JournalFull:
      value:
        type: urn:rechain-dao:problem:journal-full
        title: The journal of the meeting takes no more entries
        status: 409
        detail: Explains what is wrong with this request.
        code: journal-full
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
    NoResult:
      value:
        type: urn:rechain-dao:problem:no-result
        title: A canceled vote has no result
        status: 404
        detail: Explains what is wrong with this request.
        code: no-result
        traceId: 0af7651916cd43dd8448eb211c80319c
    NoSecondRound:
      value:
        type: urn:rechain-dao:problem:no-second-round
        title: The result does not call for a second round
        status: 409
        detail: Explains what is wrong with this request.
        code: no-second-round
        traceId: 0af7651916cd43dd8448eb211c80319c
    NoWeightLeft:
      value:
        type: urn:rechain-dao:problem:no-weight-left
        title: Everyone who delegated weight to you has voted in person
        status: 409
        detail: Explains what is wrong with this request.
        code: no-weight-left
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotEligible:
      value:
        type: urn:rechain-dao:problem:not-eligible
        title: You have no vote on this proposal
        status: 403
        detail: Explains what is wrong with this request.
        code: not-eligible
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotFound:
      value:
        type: urn:rechain-dao:problem:not-found
        title: Not found
        status: 404
        detail: Explains what is wrong with this request.
        code: not-found
        traceId: 0af7651916cd43dd8448eb211c80319c
    NotPresent:
      value:
        type: urn:rechain-dao:problem:not-present
        title: You are not checked in at the meeting
        status: 403
        detail: Explains what is wrong with this request.
        code: not-present
        traceId: 0af7651916cd43dd8448eb211c80319c
    PayloadTooLarge:
      value:
        type: urn:rechain-dao:problem:payload-too-large
        title: The request body is too large
        status: 413
        detail: Explains what is wrong with this request.
        code: payload-too-large
        traceId: 0af7651916cd43dd8448eb211c80319c
    ProxyChain:
      value:
        type: urn:rechain-dao:problem:proxy-chain
        title: The holder has given their own proxy
        status: 409
        detail: Explains what is wrong with this request.
        code: proxy-chain
        traceId: 0af7651916cd43dd8448eb211c80319c
    ProxyChanged:
      value:
        type: urn:rechain-dao:problem:proxy-changed
        title: The proxy no longer waits for a confirmation
        status: 409
        detail: Explains what is wrong with this request.
        code: proxy-changed
        traceId: 0af7651916cd43dd8448eb211c80319c
    ProxyLimit:
      value:
        type: urn:rechain-dao:problem:proxy-limit
        title: The holder cannot take another proxy
        status: 409
        detail: Explains what is wrong with this request.
        code: proxy-limit
        traceId: 0af7651916cd43dd8448eb211c80319c
    ResultNotReady:
      value:
        type: urn:rechain-dao:problem:result-not-ready
        title: There is no certified result yet
        status: 404
        detail: Explains what is wrong with this request.
        code: result-not-ready
        traceId: 0af7651916cd43dd8448eb211c80319c
    ResultSealed:
      value:
        type: urn:rechain-dao:problem:result-sealed
        title: Hidden until voting closes
        status: 423
        detail: Explains what is wrong with this request.
        code: result-sealed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SecondOfficerNeeded:
      value:
        type: urn:rechain-dao:problem:second-officer-needed
        title: Another officer must confirm this
        status: 403
        detail: Explains what is wrong with this request.
        code: second-officer-needed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SecretVote:
      value:
        type: urn:rechain-dao:problem:secret-vote
        title: The ballots of this vote are secret
        status: 409
        detail: Explains what is wrong with this request.
        code: secret-vote
        traceId: 0af7651916cd43dd8448eb211c80319c
    SheetChanged:
      value:
        type: urn:rechain-dao:problem:sheet-changed
        title: The sheet has changed since you read it
        status: 409
        detail: Explains what is wrong with this request.
        code: sheet-changed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SheetClosed:
      value:
        type: urn:rechain-dao:problem:sheet-closed
        title: The vote takes no paper
        status: 409
        detail: Explains what is wrong with this request.
        code: sheet-closed
        traceId: 0af7651916cd43dd8448eb211c80319c
    SheetNotDue:
      value:
        type: urn:rechain-dao:problem:sheet-not-due
        title: The vote does not wait for its sheet yet
        status: 409
        detail: Explains what is wrong with this request.
        code: sheet-not-due
        traceId: 0af7651916cd43dd8448eb211c80319c
    SheetNotEmpty:
      value:
        type: urn:rechain-dao:problem:sheet-not-empty
        title: A sheet with rows cannot be waived
        status: 409
        detail: Explains what is wrong with this request.
        code: sheet-not-empty
        traceId: 0af7651916cd43dd8448eb211c80319c
    SheetNotHandedOver:
      value:
        type: urn:rechain-dao:problem:sheet-not-handed-over
        title: The sheet has not been handed over
        status: 409
        detail: Explains what is wrong with this request.
        code: sheet-not-handed-over
        traceId: 0af7651916cd43dd8448eb211c80319c
    SignatureRequired:
      value:
        type: urn:rechain-dao:problem:signature-required
        title: This vote takes only ballots that a wallet has signed
        status: 403
        detail: Explains what is wrong with this request.
        code: signature-required
        traceId: 0af7651916cd43dd8448eb211c80319c
    SpaceClosed:
      value:
        type: urn:rechain-dao:problem:space-closed
        title: The space is closed
        status: 409
        detail: Explains what is wrong with this request.
        code: space-closed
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
    VoteOpen:
      value:
        type: urn:rechain-dao:problem:vote-open
        title: Another vote of the meeting is open
        status: 409
        detail: Explains what is wrong with this request.
        code: vote-open
        traceId: 0af7651916cd43dd8448eb211c80319c
    VoteUndecided:
      value:
        type: urn:rechain-dao:problem:vote-undecided
        title: A vote of the meeting has no result yet
        status: 409
        detail: Explains what is wrong with this request.
        code: vote-undecided
        traceId: 0af7651916cd43dd8448eb211c80319c
    WithdrawalNotAllowed:
      value:
        type: urn:rechain-dao:problem:withdrawal-not-allowed
        title: The rules of this proposal do not allow withdrawing a ballot
        status: 409
        detail: Explains what is wrong with this request.
        code: withdrawal-not-allowed
        traceId: 0af7651916cd43dd8448eb211c80319c
    WrongRevision:
      value:
        type: urn:rechain-dao:problem:wrong-revision
        title: The ballot is signed with the wrong revision
        status: 409
        detail: Explains what is wrong with this request.
        code: wrong-revision
        traceId: 0af7651916cd43dd8448eb211c80319c
  parameters:
    AuditorLink:
      description: "What follows the # in an auditor's link"
      name: Auditor-Link
      in: header
      schema:
        type: string
    Cursor:
      name: cursor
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
    GroupId:
      name: groupId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Id:
      name: id
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    IfNoneMatch:
      name: If-None-Match
      in: header
      schema:
        type: string
    Limit:
      name: limit
      in: query
      schema:
        type: integer
        format: int32
    MemberId:
      name: memberId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Names:
      description: Whether the last column has the present names of the voters. By
        default true for XLSX and false for CSV.
      name: names
      in: query
      schema:
        type: boolean
    ProposalId:
      name: proposalId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    Since:
      description: The size of an earlier checkpoint. The archive then proves that
        the log continues it.
      name: since
      in: query
      schema:
        type: integer
        format: int64
        minimum: 0
    SpaceId:
      name: spaceId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    UserId:
      name: userId
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
tags:
- name: log
- name: meetings
- name: trustees
- name: votes
paths:
  /api/v1/auditor-link:
    get:
      summary: "The space, the votes and the meetings that an auditor's link covers"
      description: The archive of each vote takes the same header.
      operationId: getAudit
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/AuditorLink"
      responses:
        "200":
          description: The contents of the link
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Audit"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this"
        "503":
          $ref: "#/components/responses/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auditor-link/meetings/{id}/archive:
    get:
      summary: "The archive of a meeting, for an auditor"
      operationId: exportAuditedMeetingArchive
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - description: The size of an earlier checkpoint
        name: since
        in: query
        schema:
          type: integer
          format: int64
          minimum: 0
      - $ref: "#/components/parameters/AuditorLink"
      responses:
        "200":
          description: The archive
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this meeting"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: repeat the request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auditor-link/meetings/{id}/minutes:
    get:
      summary: The facts for the minutes of a meeting
      description: The journal is in the archive.
      operationId: getAuditedMeetingMinutes
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/AuditorLink"
      responses:
        "200":
          description: The facts
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditedMeetingMinutes"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this meeting"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: repeat the request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auditor-link/votes/{id}/minutes:
    get:
      summary: The facts for the minutes of a vote
      operationId: getAuditedVoteMinutes
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/AuditorLink"
      responses:
        "200":
          description: The facts
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditedVoteMinutes"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: the link was made before links showed names"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this"
        "503":
          $ref: "#/components/responses/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auditor-link/votes/{id}/names:
    get:
      summary: The names of the people in the archive of a vote
      description: "Voters, invitees and excluded members, by their ids in the archive,\
        \ up to 2,000 a page. Closed accounts, holders of tokens and invitations without\
        \ a name are left out. Names are not in the public log."
      operationId: listAuditedNames
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/AuditorLink"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditedNamePage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: the link was made before links showed names"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this"
        "503":
          $ref: "#/components/responses/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/auditor-link/weight-changes:
    get:
      summary: "Who changed which weight in the period of an auditor's link, newest\
        \ first"
      description: "Up to 1,000 a page."
      operationId: listAuditedWeightChanges
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/AuditorLink"
      responses:
        "200":
          description: One page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditedWeightChangePage"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: the link was made before links showed names"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the link has ended, or does not cover this"
        "503":
          $ref: "#/components/responses/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/floor:
    get:
      summary: "The current item, the votes and the attendance of a meeting"
      description: "To follow a meeting, use its stream."
      operationId: getFloor
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/floor/addenda:
    post:
      summary: Adds an addendum to the finished minutes
      description: "It changes no result. Members get it by mail, and the public log\
        \ commits to it."
      operationId: addAddendum
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddendumRequest"
        required: true
      responses:
        "200":
          description: The record
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingRecord"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are neither chair nor secretary"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: the minutes are not finished; meeting-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/archive:
    get:
      summary: "All that is needed to verify a meeting, as one file"
      description: "Its records from the notice to the minutes, the journal, the notes\
        \ and the archive of each vote. `./dao verify` checks it. docs/formats/meeting.md\
        \ describes it."
      operationId: exportMeetingArchive
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Since"
      responses:
        "200":
          description: The archive
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          $ref: "#/components/responses/MeetingState"
          description: "meeting-state: the minutes are not finished, or it is a rehearsal"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the minutes are not in the log yet; repeat the\
            \ request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/floor/confirmations:
    post:
      summary: Confirms proxies and corrections that another officer has entered
      description: "Confirms all of them, or none."
      operationId: confirmProxies
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProxyConfirmationRequest"
        required: true
      responses:
        "200":
          description: The desk
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Desk"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "forbidden: you are no officer; second-officer-needed: you\
            \ have entered one of them"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                second-officer-needed:
                  $ref: "#/components/examples/SecondOfficerNeeded"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it is over; proxy-changed; proxy-chain, with\
            \ held if the giver holds proxies; proxy-limit, with limit; journal-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                proxy-changed:
                  $ref: "#/components/examples/ProxyChanged"
                proxy-chain:
                  $ref: "#/components/examples/ProxyChain"
                proxy-limit:
                  $ref: "#/components/examples/ProxyLimit"
                journal-full:
                  $ref: "#/components/examples/JournalFull"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/desk:
    get:
      summary: "The members who are in, and all proxies"
      operationId: getDesk
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The desk
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Desk"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no officer, owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/end:
    delete:
      summary: Resumes a meeting that was ended
      operationId: resumeMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are neither the chair nor the secretary"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: its minutes are finished, or it was called\
            \ off; meeting-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: Ends the meeting
      description: "Until the minutes are finished, officers can still enter what\
        \ happened on paper."
      operationId: endMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are neither the chair nor the secretary"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it was called off; vote-undecided: a postal\
            \ vote has no outcome yet; vote-open, with proposalId"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                vote-undecided:
                  $ref: "#/components/examples/VoteUndecided"
                vote-open:
                  $ref: "#/components/examples/VoteOpen"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/extension:
    post:
      summary: Gives all votes of a postal meeting a later end
      operationId: extendMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/MeetingExtensionRequest"
        required: true
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are not the chair"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it is not postal, or its votes are not open;\
            \ state-conflict: a vote has just ended"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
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
  /api/v1/meetings/{id}/floor/finish:
    post:
      summary: Finishes the minutes
      description: "The public log commits to the journal and the notes, and members\
        \ get the results by mail. Afterwards only addenda can be entered."
      operationId: finishMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The record
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingRecord"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are neither chair nor secretary"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "vote-undecided: a vote has no outcome yet; meeting-state:\
            \ it was called off"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                vote-undecided:
                  $ref: "#/components/examples/VoteUndecided"
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/item:
    put:
      summary: Puts an item or an amendment before the meeting
      operationId: callItem
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CallItemRequest"
        required: true
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are neither the chair nor the secretary"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it is over, or postal; vote-open, with proposalId"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                vote-open:
                  $ref: "#/components/examples/VoteOpen"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/journal:
    get:
      summary: "All arrivals, departures and proxies of a meeting"
      operationId: getJournal
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The journal
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FloorJournal"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: "Checks a member in or out, enters or ends a proxy, or undoes an entry"
      description: "Checking in ends the member's proxy. A proxy counts once a second\
        \ officer has confirmed it, and then checks its giver out. A line with heldAt\
        \ that would change the attendance or the proxies of a vote needs a second\
        \ officer too: with mayWait it waits as a correction, and otherwise it is\
        \ refused. An undo takes back all that one request or confirmation has entered\
        \ about the member, and needs a second officer in the same way. A proxy that\
        \ this had ended comes back, unless it no longer fits. Repeating a request\
        \ changes nothing."
      operationId: enterInJournal
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/JournalRequest"
        required: true
      responses:
        "200":
          description: The desk
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Desk"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "forbidden: you are no officer, or only its author can undo\
            \ the entry; second-officer-needed: the line would change a vote, and\
            \ mayWait is missing"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                second-officer-needed:
                  $ref: "#/components/examples/SecondOfficerNeeded"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it is over or postal, or has ended and heldAt\
            \ is missing; proxy-limit, with limit; proxy-chain, with held if the giver\
            \ holds proxies; proxy-changed: the entry to undo has waited, and later\
            \ ones follow it; journal-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                proxy-limit:
                  $ref: "#/components/examples/ProxyLimit"
                proxy-chain:
                  $ref: "#/components/examples/ProxyChain"
                proxy-changed:
                  $ref: "#/components/examples/ProxyChanged"
                journal-full:
                  $ref: "#/components/examples/JournalFull"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/letters/{memberId}:
    put:
      summary: Enters a member's letter on the sheets of all items
      description: For officers. It counts once each sheet is handed over and confirmed.
        Secret items take an urn on their sheet instead.
      operationId: savePaperLetter
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/MemberId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PaperLetterRequest"
        required: true
      responses:
        "200":
          description: The letter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaperLetter"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no officer"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          $ref: "#/components/responses/SheetClosed"
          description: "sheet-closed: the meeting is not postal, or has no paper"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidSheet"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: "A member's letter, as officers have entered it"
      description: For officers and admins.
      operationId: getPaperLetter
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/MemberId"
      responses:
        "200":
          description: The letter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PaperLetter"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no officer"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          $ref: "#/components/responses/SheetClosed"
          description: "sheet-closed: the meeting is not postal, or has no paper"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/me:
    get:
      summary: "My presence, and the proxies that I have given or hold"
      operationId: getMyFloor
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: My state
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MyFloor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/me/presence:
    delete:
      summary: Checks me out
      description: My ballots still count.
      operationId: leaveMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: My state
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MyFloor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it has ended, or is postal; journal-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                journal-full:
                  $ref: "#/components/examples/JournalFull"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Checks me in
      description: It ends my proxy for later votes.
      operationId: joinMeeting
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: My state
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MyFloor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: join-closed; journal-full
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                join-closed:
                  $ref: "#/components/examples/JoinClosed"
                journal-full:
                  $ref: "#/components/examples/JournalFull"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/me/proxy:
    put:
      summary: Gives my proxy to another member
      description: "It counts from the next vote on, replaces an earlier one, and\
        \ checks me out."
      operationId: giveMeetingProxy
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ProxyRequest"
        required: true
      responses:
        "200":
          description: My state
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MyFloor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it has ended, or is postal and has begun; proxy-limit,\
            \ with limit; proxy-chain, with held if you hold proxies; journal-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                proxy-limit:
                  $ref: "#/components/examples/ProxyLimit"
                proxy-chain:
                  $ref: "#/components/examples/ProxyChain"
                journal-full:
                  $ref: "#/components/examples/JournalFull"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Ends my proxy for later votes
      operationId: endMeetingProxy
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: My state
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MyFloor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it has ended, or is postal and has begun; journal-full"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                journal-full:
                  $ref: "#/components/examples/JournalFull"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/minutes:
    get:
      summary: The record of a meeting with the names that its minutes state
      description: The link to the meeting may read it too. It has no ballots.
      operationId: getMeetingMinutesFacts
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The facts
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingMinutesFacts"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: repeat the request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/missing:
    get:
      summary: The members who are in and have no ballot in the current vote
      operationId: getMissingVoters
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The members
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MissingVoters"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no officer, owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/record:
    get:
      summary: "How the votes of a meeting were held, for its minutes"
      description: "Attendance, exclusions and paper of each vote, and the weights\
        \ of those who attended."
      operationId: getMeetingRecord
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The record
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MeetingRecord"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no member"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/sheets/{proposalId}:
    get:
      summary: The tellers' sheet of a vote
      description: For officers and admins. It also lists who has no ballot.
      operationId: getSheet
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/ProposalId"
      responses:
        "200":
          description: The sheet
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sheet"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you do not hold the office"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting or vote, or you may not see it"
        "409":
          $ref: "#/components/responses/SheetClosed"
          description: "sheet-closed: the meeting has no paper"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Enters paper ballots or a show of hands
      description: "For officers, from the opening of the vote until the sheet is\
        \ confirmed. An edit voids a hand-over. A sheet has at most 5,000 rows, and\
        \ a request at most 128 KB."
      operationId: saveSheet
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/ProposalId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SheetRequest"
        required: true
      responses:
        "200":
          description: The sheet
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sheet"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you do not hold the office"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting or vote, or you may not see it"
        "409":
          description: "sheet-changed, with version; sheet-not-due; sheet-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                sheet-changed:
                  $ref: "#/components/examples/SheetChanged"
                sheet-not-due:
                  $ref: "#/components/examples/SheetNotDue"
                sheet-closed:
                  $ref: "#/components/examples/SheetClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidSheet"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/sheets/{proposalId}/confirmation:
    post:
      summary: "Confirms a sheet, so that the vote is counted"
      description: "It goes into the public log, and cannot be undone. Each row becomes\
        \ a ballot, unless its voter has cast one. If all rows were removed, the vote\
        \ is counted without paper."
      operationId: confirmSheet
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/ProposalId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SheetVersion"
        required: true
      responses:
        "200":
          description: The sheet
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sheet"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "forbidden: you are no officer; second-officer-needed: you\
            \ have handed it over"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                second-officer-needed:
                  $ref: "#/components/examples/SecondOfficerNeeded"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting or vote, or you may not see it"
        "409":
          description: "sheet-changed, with version; sheet-not-handed-over; sheet-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                sheet-changed:
                  $ref: "#/components/examples/SheetChanged"
                sheet-not-handed-over:
                  $ref: "#/components/examples/SheetNotHandedOver"
                sheet-closed:
                  $ref: "#/components/examples/SheetClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidSheet"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/sheets/{proposalId}/handover:
    post:
      summary: Hands a sheet over to a second officer
      description: "For officers, once the vote has closed. The log will name you\
        \ as the one who entered it. The chair and the secretary can also hand over\
        \ a sheet whose rows were all removed: that asks to count without paper."
      operationId: handOverSheet
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/ProposalId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SheetVersion"
        required: true
      responses:
        "200":
          description: The sheet
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sheet"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you do not hold the office"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting or vote, or you may not see it"
        "409":
          description: "sheet-changed, with version; sheet-not-due; sheet-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                sheet-changed:
                  $ref: "#/components/examples/SheetChanged"
                sheet-not-due:
                  $ref: "#/components/examples/SheetNotDue"
                sheet-closed:
                  $ref: "#/components/examples/SheetClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidSheet"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/sheets/{proposalId}/waiver:
    post:
      summary: Counts a closed vote without paper
      description: "For the chair and the secretary, if the sheet never had a row.\
        \ The log names you. Any other sheet is emptied, handed over and confirmed."
      operationId: waiveSheet
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/ProposalId"
      responses:
        "200":
          description: The sheet
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Sheet"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/SecondOfficerNeeded"
          description: "second-officer-needed: the sheet has had rows"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting or vote, or you may not see it"
        "409":
          description: sheet-not-empty; sheet-not-due; sheet-closed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                sheet-not-empty:
                  $ref: "#/components/examples/SheetNotEmpty"
                sheet-not-due:
                  $ref: "#/components/examples/SheetNotDue"
                sheet-closed:
                  $ref: "#/components/examples/SheetClosed"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/stream:
    get:
      summary: Follow a meeting
      description: "Server-sent events, each with the whole floor. The first one comes\
        \ at once, and so does every act of the chair. Counts come at most once a\
        \ second. The stream ends after the state FINISHED or CANCELED. If it ends\
        \ earlier, connect again after the time in the field retry."
      operationId: streamFloor
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The stream
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: you have too many streams open"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: there are too many streams; try again after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/meetings/{id}/floor/votes:
    post:
      summary: Opens the vote on an item or an amendment
      description: "Publishes it as a proposal, and freezes its electorate with the\
        \ meeting's proxies. It is open for two hours, or until the chair closes it.\
        \ A vote with heldAt takes only the tellers' sheet. While the subject's last\
        \ vote has no outcome, the response has that vote."
      operationId: openMeetingVote
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OpenVoteRequest"
        required: true
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are not the chair; with heldAt, you are no\
            \ officer"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting, or you may not see it"
        "409":
          description: "meeting-state: it has ended, or is postal; vote-open, with\
            \ proposalId; text-changed; amendment-undecided; amendment-decided; item-voted;\
            \ vote-undecided; no-second-round; meeting-full; space-closed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                vote-open:
                  $ref: "#/components/examples/VoteOpen"
                text-changed:
                  $ref: "#/components/examples/TextChanged"
                amendment-undecided:
                  $ref: "#/components/examples/AmendmentUndecided"
                amendment-decided:
                  $ref: "#/components/examples/AmendmentDecided"
                item-voted:
                  $ref: "#/components/examples/ItemVoted"
                vote-undecided:
                  $ref: "#/components/examples/VoteUndecided"
                no-second-round:
                  $ref: "#/components/examples/NoSecondRound"
                meeting-full:
                  $ref: "#/components/examples/MeetingFull"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/meetings/{id}/floor/votes/{proposalId}/cancel:
    post:
      summary: Cancels a vote that has no result yet
      description: Its ballots are not counted. In a live meeting its item can be
        amended and opened anew.
      operationId: cancelMeetingVote
      tags:
      - meetings
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/ProposalId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CancelVoteRequest"
        required: true
      responses:
        "200":
          description: The floor
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Floor"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are neither the chair nor an admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such meeting or vote, or you may not see it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: it has been counted"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/auditor-link:
    get:
      summary: Whether a vote has a link for an auditor
      operationId: auditorLink
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The link as it is now
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditorLink"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you are no member of its space"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    post:
      summary: "Makes a link that reads this vote, its archive and the names of its\
        \ voters without an account"
      description: "It lasts 90 days, and ends the link that the vote had before."
      operationId: makeAuditorLink
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The link as it is now
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditorLink"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you are no member of its space"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    delete:
      summary: Ends the auditor's link of a vote
      operationId: endAuditorLink
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The link as it is now
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditorLink"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you are no member of its space"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/ballot:
    delete:
      summary: Refuses to withdraw my ballot
      description: No rules allow withdrawing a ballot yet. A ballot can be replaced.
      operationId: withdrawBallot
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "409":
          $ref: "#/components/responses/WithdrawalNotAllowed"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: "My current ballot on a proposal, with its receipt"
      operationId: myBallot
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The ballot
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MyBallot"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, you may not see it, or you have\
            \ no ballot on it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: Casts or replaces my ballot
      description: "The response comes once the ballot is stored durably. Sending\
        \ the same ballot again returns the same receipt. The form of choice depends\
        \ on the voting system. changeOfVote says whether a ballot may be replaced.\
        \ A token vote takes voter, revision and signature in place of a sign-in,\
        \ and ignores the idempotency key. In an open vote of a meeting, a proxy holder\
        \ casts a separate ballot for a giver with onBehalfOf. It never replaces the\
        \ giver's own, and the giver's own replaces it."
      operationId: castBallot
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - name: Idempotency-Key
        in: header
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BallotRequest"
            examples:
              basic:
                value:
                  choice: 1
              optimistic:
                value:
                  choice: 1
              single-choice:
                value:
                  choice: 2
              approval:
                value:
                  choice:
                  - 1
                  - 3
              weighted:
                value:
                  choice:
                    "1": 3
                    "2": 1
              quadratic:
                value:
                  choice:
                    "1": 3
                    "2": 1
              score:
                value:
                  choice:
                    "1": 10
                    "3": 4
              borda:
                value:
                  choice:
                  - 2
                  - 1
                  - 3
              ranked-choice:
                value:
                  choice:
                  - 3
                  - 1
              stv:
                value:
                  choice:
                  - 1
                  - 2
              copeland:
                value:
                  choice:
                  - 2
                  - 1
                  - 3
              schulze:
                value:
                  choice:
                  - 2
                  - 1
                  - 3
              budget:
                value:
                  choice:
                  - 1
                  - 3
        required: true
      responses:
        "200":
          description: "The receipt of a ballot that replaced another one, or was\
            \ already stored"
          headers:
            Receipt-Signature:
              description: "The signature of the receipt, by a key of /log/keys"
              schema:
                type: string
            Key-Fingerprint:
              description: The fingerprint of the log's key; keep it with the receipt
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Receipt"
        "201":
          description: The receipt of a first ballot
          headers:
            Receipt-Signature:
              description: "The signature of the receipt, by a key of /log/keys"
              schema:
                type: string
            Key-Fingerprint:
              description: The fingerprint of the log's key; keep it with the receipt
              schema:
                type: string
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Receipt"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the body or the idempotency key does not\
            \ have the expected form"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: "not-eligible: no weight in the frozen electorate; in a token\
            \ vote with block, balance and reason; signature-required; invalid-signature;\
            \ not-present: you are not checked in at the meeting of this vote"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                not-eligible:
                  $ref: "#/components/examples/NotEligible"
                signature-required:
                  $ref: "#/components/examples/SignatureRequired"
                invalid-signature:
                  $ref: "#/components/examples/InvalidSignature"
                not-present:
                  $ref: "#/components/examples/NotPresent"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "409":
          description: "wrong-revision, with the revision to sign; already-voted,\
            \ with revision and castAt; without them if the giver has voted in person;\
            \ no-weight-left: everyone who delegated weight to you has voted in person;\
            \ state-conflict, with state, startsAt and endsAt"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                wrong-revision:
                  $ref: "#/components/examples/WrongRevision"
                already-voted:
                  $ref: "#/components/examples/AlreadyVoted"
                no-weight-left:
                  $ref: "#/components/examples/NoWeightLeft"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          description: "invalid-ballot, with field and rule; idempotency-key-reused"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                invalid-ballot:
                  $ref: "#/components/examples/InvalidBallot"
                idempotency-key-reused:
                  $ref: "#/components/examples/IdempotencyKeyReused"
        "424":
          $ref: "#/components/responses/ChainUnavailable"
          description: "chain-unavailable: repeat the same request after Retry-After"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: too many secret or signed ballots wait\
            \ for their check; repeat the same request after Retry-After"
        "500":
          $ref: "#/components/responses/InternalError"
          description: "internal-error: it was not stored"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: repeat the same request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
      - {}
  /api/v1/proposals/{id}/ballot/credential:
    get:
      summary: What I need to encrypt my ballot in a secret vote
      operationId: myCredential
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The election and my credential
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BallotCredential"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/NotEligible"
          description: "not-eligible: no weight in the frozen electorate"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the vote is not secret, has not opened, or\
            \ has ended"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/ballot/preview:
    post:
      summary: What would happen if I cast this ballot now
      description: "Writes nothing, and the result may change. The outcome is FIRST,\
        \ REPLACE or REPEAT if the ballot would be accepted; otherwise NOT_ELIGIBLE,\
        \ NO_WEIGHT_LEFT, ALREADY_VOTED, NOT_OPEN or NOT_PRESENT."
      operationId: previewBallot
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BallotRequest"
        required: true
      responses:
        "200":
          description: The preview
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BallotPreview"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidBallot"
          description: "invalid-ballot, with field and rule"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/ballot/status:
    get:
      summary: "My weight on a proposal and my ballot, as far as I have them"
      operationId: ballotStatus
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The status
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BallotStatus"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/ballot/typed-data:
    post:
      summary: What a wallet signs to cast a ballot in a token vote
      description: "Takes the ballot with its voter, and writes nothing. Without a\
        \ revision it fills in the next one. If the rules hide the ballots, that is\
        \ 1 unless the voter is signed in; casting then tells the right one."
      operationId: ballotTypedData
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BallotRequest"
        required: true
      responses:
        "200":
          description: The typed data
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BallotToSign"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: this is no token vote"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidBallot"
          description: "invalid-ballot, with field and rule"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/ballots:
    get:
      summary: "The ballots of a proposal as they stand, newest first"
      description: "The current ballot of each voter, with its reason and weight,\
        \ sorted by each voter's first ballot: a replaced ballot keeps its place.\
        \ If the rules hide the tally, ballots are hidden too, until the vote is closed\
        \ or canceled. Those of a secret vote are listed at all times, without their\
        \ choices."
      operationId: ballots
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Cursor"
      - description: Sorts a vote of token holders by weight. A ballot that loses
          weight between two pages can appear twice
        name: largestFirst
        in: query
        schema:
          type: boolean
          default: false
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of ballots
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PagePublicBallot"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: limit or cursor"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/ballots/export:
    get:
      summary: "All ballots of a proposal as a table, for spreadsheets"
      description: "One row for each voter, sorted by their ids. The SHA-256 of the\
        \ file follows it in the trailer Repr-Digest. In CSV, an apostrophe is put\
        \ before text that a spreadsheet would calculate. A vote that allows paper\
        \ has the column onPaper."
      operationId: exportBallots
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Format"
      - $ref: "#/components/parameters/Names"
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
          description: "not-found: no such proposal, or you may not see it"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/ballots/export/archive:
    get:
      summary: "All that is needed to verify a closed vote, as one file"
      description: "The text, the rules, the electorate, the ballots that count, the\
        \ result, and their proofs from the public log. `./dao verify` checks it.\
        \ docs/formats/archive.md describes it."
      operationId: exportArchive
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Since"
      - description: "What follows the # in an auditor's link. It takes the place\
          \ of a sign-in."
        name: Auditor-Link
        in: header
        schema:
          type: string
      responses:
        "200":
          description: The archive
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          description: "not-found: no such proposal, or you may not see it; result-not-ready,\
            \ with endsAt; no-result: the vote was canceled, or is one of a rehearsal"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                not-found:
                  $ref: "#/components/examples/NotFound"
                result-not-ready:
                  $ref: "#/components/examples/ResultNotReady"
                no-result:
                  $ref: "#/components/examples/NoResult"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes, and not certified\
            \ yet"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the result is not in the log yet; repeat the\
            \ request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/ballots/export/checksum:
    get:
      summary: The SHA-256 of the exported ballots
      description: A line for `sha256sum --check`. Without names it stays the same
        once voting has closed.
      operationId: ballotsChecksum
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Format"
      - $ref: "#/components/parameters/Names"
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
          description: "not-found: no such proposal, or you may not see it"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/ballots/export/encrypted-archive:
    get:
      summary: The archive of a secret vote whose totals are still encrypted
      description: "Trustees check it before they decrypt. Its result.json has no\
        \ count, and its outcome is TALLYING."
      operationId: exportEncryptedArchive
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - description: The size of an earlier checkpoint
        name: since
        in: query
        schema:
          type: integer
          format: int64
          minimum: 0
      responses:
        "200":
          description: The archive
          content:
            application/zip:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the vote does not wait for trustees"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the totals are not in the log yet; repeat the\
            \ request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/ballots/export/vote-file:
    get:
      summary: A closed vote as a vote file
      description: "The options, the rules, the size of the electorate and the counted\
        \ ballots, without voters and reasons. `./dao tally` counts it to the certified\
        \ result. docs/formats/vote-file.md describes it."
      operationId: exportVoteFile
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The file
          content:
            application/json:
              schema:
                type: object
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          description: "not-found: no such proposal, or you may not see it; result-not-ready,\
            \ with endsAt; no-result: the vote was canceled"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                not-found:
                  $ref: "#/components/examples/NotFound"
                result-not-ready:
                  $ref: "#/components/examples/ResultNotReady"
                no-result:
                  $ref: "#/components/examples/NoResult"
        "409":
          $ref: "#/components/responses/SecretVote"
          description: "secret-vote: no ballot can be read"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes, and not certified\
            \ yet"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/close:
    post:
      summary: Ends a vote in a few seconds
      description: For votes with the rule ending.chair. It never makes the end later.
        The move goes into the public log.
      operationId: closeVote
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CloseVoteRequest"
        required: true
      responses:
        "200":
          description: The new end
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VoteEnd"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are not the chair of its meeting; without a\
            \ meeting, you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you are no member of its space"
        "409":
          description: "state-conflict: the vote is not open, or lacks the rule; meeting-state:\
            \ its meeting is postal"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/electorate:
    get:
      summary: "How many may vote, and with what total weight"
      description: Frozen when the vote starts. The numbers are null until state is
        READY. merkleRoot commits to the weight of every voter.
      operationId: electorate
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The electorate
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Electorate"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/electorate/voters:
    get:
      summary: "Who may vote, each with the weight from the start"
      description: Sorted by id. Invitees who count and have not joined are marked
        as invited.
      operationId: voters
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of voters
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageListedVoter"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: limit or cursor"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, you may not see it, or its vote\
            \ has not started"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/electorate/{userId}:
    get:
      summary: "The weight of a voter on a proposal, and where it comes from"
      description: "Includes the weight that others delegated to the voter, and that\
        \ the voter delegated. While the tally is hidden, fields that reveal who has\
        \ voted are null."
      operationId: voter
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/UserId"
      responses:
        "200":
          description: The voter
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VoterView"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such voter or proposal, or you may not see the\
            \ proposal"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/electorate/{userId}/received:
    get:
      summary: "The weight that a voter received, delegation by delegation"
      operationId: receivedWeight
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/UserId"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of received weight
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageFlow"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: limit or cursor"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/extension:
    post:
      summary: Gives an open vote a later end
      description: For votes with the rule ending.chair. It also undoes a close before
        its end. The move goes into the public log.
      operationId: extendVote
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ExtendVoteRequest"
        required: true
      responses:
        "200":
          description: The new end
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VoteEnd"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are not the chair of its meeting; without a\
            \ meeting, you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you are no member of its space"
        "409":
          description: "state-conflict: the vote is not open, or lacks the rule; meeting-state:\
            \ its meeting is postal"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/holders/{address}:
    get:
      summary: "The weight of a wallet in a vote of token holders, or why it has none"
      description: "Needs no sign-in. An address without a vote gets its balance at\
        \ the vote's block, and the reason."
      operationId: holderStanding
      tags:
      - votes
      parameters:
      - name: address
        in: path
        required: true
        schema:
          type: string
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The standing of the address
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HolderStanding"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: address"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, it has no token, or its vote\
            \ has not opened"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/result:
    get:
      summary: The certified result
      description: "Counted again from every ballot after the close. With explain=true\
        \ it includes each step of the arithmetic: as a sentence, and as a code with\
        \ its numbers, for clients in other languages."
      operationId: result
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - name: explain
        in: query
        schema:
          type: boolean
          default: false
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The result
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ResultView"
              examples:
                basic:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: APPROVAL
                    result:
                      approval:
                        base: FOR_AGAINST
                        comparison: GT
                        denominator: "2"
                        holds: true
                        left: "60"
                        measured: "30"
                        numerator: "1"
                        right: "40"
                        whole: "40"
                      cast:
                        ballots: "5"
                        weight: "50"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "50"
                        measured: "50"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 594434d18f7011a430a57db6f419135f8b8d0bf38d01ffd068976b5c4565e440
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: For
                        score: "30"
                      - choice: 2
                        label: Against
                        score: "10"
                      - choice: 3
                        label: Abstain
                        score: "10"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: basic
                      tied: []
                      winners:
                      - 1
                    resultHash: 99ce1cb635d83696e4404ec4dca90272af1ecac0decb4ba0ef26bc961e3c5317
                    certifiedAt: 2026-03-09T09:00:03Z
                optimistic:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: NO_OBJECTION
                    result:
                      cast:
                        ballots: "5"
                        weight: "50"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: AGAINST
                        comparison: GE
                        denominator: "5"
                        holds: false
                        left: "50"
                        measured: "10"
                        numerator: "1"
                        right: "80"
                        whole: "80"
                      rulesHash: c0ec49cca647b26493bc3764fbb43ee6078fc5f190f3abc1324e9a62bcecb1ba
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: For
                        score: "30"
                      - choice: 2
                        label: Against
                        score: "10"
                      - choice: 3
                        label: Abstain
                        score: "10"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: optimistic
                      tied: []
                      winners:
                      - 1
                    resultHash: c7444d62d8c4180e4c6fe69e931dd328b32ecf5e21317ae35aa778c04b20580f
                    certifiedAt: 2026-03-09T09:00:03Z
                single-choice:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "5"
                        weight: "50"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "50"
                        measured: "50"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: ea9eb6996fede359a68727da8f30997843d61b0c0d7acc0408388d3bf5fdd830
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "10"
                      - choice: 2
                        label: Lamps
                        score: "30"
                      - choice: 3
                        label: Trees
                        score: "10"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: single-choice
                      tied: []
                      winners:
                      - 2
                    resultHash: 87d14da67d20ad6aa35186c1b825f4b709e52c46bc29427579d325902bbdbfdf
                    certifiedAt: 2026-03-09T09:00:03Z
                approval:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: c878ba03691477d2298ac0cece7956a6fb195671d5e3abad9938e3ceca01a0d6
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "30"
                      - choice: 2
                        label: Lamps
                        score: "10"
                      - choice: 3
                        label: Trees
                        score: "10"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: approval
                      tied: []
                      winners:
                      - 1
                    resultHash: 209aaa7ef8ef10c6abc14ddc8f91f191bacc95c2d314e7fb4f753a5fc637da71
                    certifiedAt: 2026-03-09T09:00:03Z
                weighted:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 3ec9cb0ed592c64a54026d687a52a3cfe72b2a8c813a3ab3ba697d8d5f6ec072
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        exact: 35/2
                        label: Benches
                        score: "17.5"
                      - choice: 2
                        exact: 25/2
                        label: Lamps
                        score: "12.5"
                      - choice: 3
                        label: Trees
                        score: "0"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: weighted
                      tied: []
                      winners:
                      - 1
                    resultHash: b8b74820711f07af0d48a4eb8a26bc0d3a1c967ed8eb16b58eceeb148bf914c6
                    certifiedAt: 2026-03-09T09:00:03Z
                quadratic:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: d6659127b1d5e83ccbc293d87b3fdd37e8072e0c38a97a4be0255419f61175e0
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        exact: 1065933920684350191432367842688199094/58490314362947727450169485073695529
                        label: Benches
                        score: "18.224109962376862873"
                      - choice: 2
                        exact: 688775510204081632072716709522666776/58490314362947727450169485073695529
                        label: Lamps
                        score: "11.775890037623137127"
                      - choice: 3
                        label: Trees
                        score: "0"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: quadratic
                      tied: []
                      winners:
                      - 1
                    resultHash: 8086176b8a9122a6d9e8282e06ed1093618c2d719ec0c15357e1c9771a3865ea
                    certifiedAt: 2026-03-09T09:00:03Z
                score:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "2"
                        weight: "20"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "20"
                        measured: "20"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 72aec015906dd39c41a31e721372e27a48dfe464b9de3c9f44af02d645abd92d
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "100"
                      - choice: 2
                        label: Lamps
                        score: "70"
                      - choice: 3
                        label: Trees
                        score: "90"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: score
                      tied: []
                      winners:
                      - 1
                    resultHash: f686a1a3aa07ab27d699bee33796df9569d6f6a1b24db16874d420d6695ea152
                    certifiedAt: 2026-03-09T09:00:03Z
                borda:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 94d607037bef99e45e814a53a597420a44611af70289940bc33b6d3ee83a7d0e
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "55"
                      - choice: 2
                        label: Lamps
                        score: "85"
                      - choice: 3
                        label: Trees
                        score: "40"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: borda
                      tied: []
                      winners:
                      - 2
                    resultHash: 1bbdc90fb7ea365acfb8f1de8db878e66f46777f66df30249799b6442d5afaa4
                    certifiedAt: 2026-03-09T09:00:03Z
                ranked-choice:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "5"
                        weight: "50"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "50"
                        measured: "50"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rounds:
                      - continuing: "50"
                        elected: []
                        eliminated:
                        - 3
                        inactive:
                          exhausted: "0"
                          overvoted: "0"
                          repeated: "0"
                          skipped: "0"
                        standing:
                        - choice: 1
                          weight: "20"
                        - choice: 2
                          weight: "20"
                        - choice: 3
                          weight: "10"
                      - continuing: "50"
                        elected:
                        - 1
                        eliminated: []
                        inactive:
                          exhausted: "0"
                          overvoted: "0"
                          repeated: "0"
                          skipped: "0"
                        standing:
                        - choice: 1
                          weight: "30"
                        - choice: 2
                          weight: "20"
                      rulesHash: aa1fd35018ac6114f525354d73bf796204140fa827422ba1dedb5d0ff001a466
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "30"
                      - choice: 2
                        label: Lamps
                        score: "20"
                      - choice: 3
                        label: Trees
                        score: "0"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: ranked-choice
                      tied: []
                      winners:
                      - 1
                    resultHash: 2f32f960a66f9d9475537567900d92ca87c15005df65f0ac53a44ec020011e1c
                    certifiedAt: 2026-03-09T09:00:03Z
                stv:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: SEATS
                    result:
                      cast:
                        ballots: "6"
                        weight: "60"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "60"
                        measured: "60"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      quota: "21"
                      rounds:
                      - continuing: "60"
                        elected:
                        - 1
                        eliminated: []
                        inactive:
                          exhausted: "0"
                          overvoted: "0"
                          repeated: "0"
                          skipped: "0"
                        standing:
                        - choice: 1
                          weight: "40"
                        - choice: 2
                          weight: "10"
                        - choice: 3
                          weight: "10"
                        transfer:
                          choice: 1
                          share: 19/40
                          surplus: "19"
                      - continuing: 221/4
                        elected: []
                        eliminated:
                        - 3
                        inactive:
                          exhausted: 19/4
                          overvoted: "0"
                          repeated: "0"
                          skipped: "0"
                        standing:
                        - choice: 1
                          weight: "21"
                        - choice: 2
                          weight: 39/2
                        - choice: 3
                          weight: 59/4
                      - continuing: 81/2
                        elected:
                        - 2
                        eliminated: []
                        inactive:
                          exhausted: 39/2
                          overvoted: "0"
                          repeated: "0"
                          skipped: "0"
                        standing:
                        - choice: 1
                          weight: "21"
                        - choice: 2
                          weight: 39/2
                      rulesHash: 8649294ac9017dcfbc283455d901064d85e679ffc13dfd7736fd376de45b119e
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "40"
                      - choice: 2
                        exact: 39/2
                        label: Lamps
                        score: "19.5"
                      - choice: 3
                        label: Trees
                        score: "0"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: stv
                      tied: []
                      winners:
                      - 1
                      - 2
                    resultHash: f9d64d4b90f9ad736d3709984e6dcb7a188dce7309b985012792bd55cb6b244b
                    certifiedAt: 2026-03-09T09:00:03Z
                copeland:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      pairs:
                      - - "0"
                        - "0"
                        - "20"
                      - - "20"
                        - "0"
                        - "30"
                      - - "10"
                        - "0"
                        - "0"
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 3de7f627af96b63180ce71b32c286e326d148815cc7698c1439c279863e08529
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        exact: 13/6
                        label: Benches
                        score: "2.166666666666666667"
                      - choice: 2
                        exact: 53/12
                        label: Lamps
                        score: "4.416666666666666667"
                      - choice: 3
                        exact: 1/12
                        label: Trees
                        score: "0.083333333333333333"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: copeland
                      tied: []
                      winners:
                      - 2
                    resultHash: d1515f43b5f06b5447caa8d4eb96c7797edc8d1281f1579beb1368a32471f700
                    certifiedAt: 2026-03-09T09:00:03Z
                schulze:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: LEAD
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      pairs:
                      - - "0"
                        - "0"
                        - "20"
                      - - "20"
                        - "0"
                        - "30"
                      - - "10"
                        - "0"
                        - "0"
                      paths:
                      - - "0"
                        - "0"
                        - "20"
                      - - "20"
                        - "0"
                        - "30"
                      - - "0"
                        - "0"
                        - "0"
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 016627e64c718d86753536f2d3e16518ac51520d95bee5312c22536a5e065880
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "1"
                      - choice: 2
                        label: Lamps
                        score: "2"
                      - choice: 3
                        label: Trees
                        score: "0"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      startsAt: 2026-03-02T09:00:00Z
                      system: schulze
                      tied: []
                      winners:
                      - 2
                    resultHash: ad27b0e85f0453f204807d8dc70c0cd786a921ffc81ec9fb82b30b74c7d50811
                    certifiedAt: 2026-03-09T09:00:03Z
                budget:
                  value:
                    proposalId: 0199c0de-0000-7000-8000-000000000001
                    outcome: SUCCEEDED
                    decidedBy: BUDGET
                    result:
                      cast:
                        ballots: "3"
                        weight: "30"
                      electorateRoot: 2a85551f0a0f063948cee537e36199712ecee4ec02bc9fbb08b4ff54334dd75f
                      eligible:
                        voters: "8"
                        weight: "80"
                      endsAt: 2026-03-09T09:00:00Z
                      outcome: SUCCEEDED
                      proposalId: 0199c0de-0000-7000-8000-000000000001
                      quorum:
                        base: CAST
                        comparison: GE
                        denominator: "1"
                        holds: true
                        left: "30"
                        measured: "30"
                        numerator: "1"
                        right: "0"
                        whole: "0"
                      rulesHash: 4084a0ba632b04e634b030f74d34ea3988d5f49a71dff9c5b8bf97991bb2615f
                      scheduledEndsAt: 2026-03-09T09:00:00Z
                      scores:
                      - choice: 1
                        label: Benches
                        score: "30"
                      - choice: 2
                        label: Lamps
                        score: "20"
                      - choice: 3
                        label: Trees
                        score: "20"
                      spaceId: 0199c0de-0000-7000-8000-000000000002
                      spending:
                      - answer: FUNDED
                        choice: 1
                        cost: "70"
                        left: "100"
                        support: "30"
                      - answer: TOO_DEAR
                        choice: 2
                        cost: "50"
                        left: "30"
                        support: "20"
                      - answer: FUNDED
                        choice: 3
                        cost: "30"
                        left: "30"
                        support: "20"
                      startsAt: 2026-03-02T09:00:00Z
                      system: budget
                      tied: []
                      winners:
                      - 1
                      - 3
                    resultHash: d51612f352c283a85c28c4367bfc6ef0273cf5f38e0ef98ccb163a369f987abb
                    certifiedAt: 2026-03-09T09:00:03Z
        "304":
          description: "Unchanged: If-None-Match has its ETag"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          description: "not-found: no such proposal, or you may not see it; result-not-ready,\
            \ with endsAt; no-result: the vote was canceled"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                not-found:
                  $ref: "#/components/examples/NotFound"
                result-not-ready:
                  $ref: "#/components/examples/ResultNotReady"
                no-result:
                  $ref: "#/components/examples/NoResult"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes, and not certified\
            \ yet"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/result/export:
    get:
      summary: "The certified result as a table, for spreadsheets"
      description: One row for each option. A vote of a meeting also has its attendance.
        The SHA-256 of the file follows it in the trailer Repr-Digest.
      operationId: exportResult
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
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
          description: "not-found: no such proposal, or you may not see it; result-not-ready,\
            \ with endsAt; no-result: the vote was canceled"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                not-found:
                  $ref: "#/components/examples/NotFound"
                result-not-ready:
                  $ref: "#/components/examples/ResultNotReady"
                no-result:
                  $ref: "#/components/examples/NoResult"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes, and not certified\
            \ yet"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/secret:
    get:
      summary: "Who holds the key of a secret vote, its turnout, and who has still\
        \ to open its result"
      operationId: secretVote
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The state
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SecretVote"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, you may not see it, or it is\
            \ no secret vote that has opened"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/secret/decryption:
    put:
      summary: Sends my part of decrypting the totals
      description: "Check the encrypted archive first, as `./dao secret open` does.\
        \ The result follows within seconds once enough trustees have sent theirs."
      operationId: openResult
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecryptionRequest"
        required: true
      responses:
        "204":
          description: "It is stored, or no longer needed"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no trustee of this vote"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, you may not see it, or it is\
            \ no secret vote that has opened"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the totals are not added up yet, or the vote\
            \ was canceled"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidTrusteeMessage"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/secret/reminders:
    post:
      summary: Asks a trustee again to open the result
      operationId: remindOfResult
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TrusteeReminder"
        required: true
      responses:
        "204":
          description: The trustee is told
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner, admin or trustee"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, you are no member of its space,\
            \ or it is no secret vote that has opened"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the result does not wait for this person,\
            \ or they were reminded in the last ten minutes"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/secret/share:
    get:
      summary: "My encrypted share of the key, as a trustee of this vote"
      operationId: myShare
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The share
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TrusteeShare"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no trustee of this vote"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, you may not see it, or it is\
            \ no secret vote that has opened"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/proposals/{id}/stream:
    get:
      summary: Watch how the vote stands
      description: "Server-sent events. Each has an id, and the tally as its data.\
        \ The first one comes at once, unless Last-Event-ID names it; then one follows\
        \ at each change, at most one a second. Comments in between keep the connection.\
        \ The stream ends after the result. If it ends earlier, connect again after\
        \ the time in the field retry, with the last id."
      operationId: streamTally
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - description: "With status, that event also has the field pending: up to 100\
          \ votes, as /users/me/pending-votes lists them"
        name: pending
        in: query
        schema:
          type: boolean
          default: false
      - description: "For signed-in callers, the stream begins with an event named\
          \ mine. The field status of its data is the answer of /ballot/status"
        name: status
        in: query
        schema:
          type: boolean
          default: false
      - name: Last-Event-ID
        in: header
        schema:
          type: string
      responses:
        "200":
          description: The stream
          content:
            text/event-stream:
              schema:
                $ref: "#/components/schemas/TallyView"
        "204":
          description: "The vote is over, and Last-Event-ID names its last event"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes"
        "429":
          $ref: "#/components/responses/TooManyRequests"
          description: "too-many-requests: you have too many streams open"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: there are too many streams; try again after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/tally:
    get:
      summary: How the vote stands
      description: "Exact numbers; the ETag changes with them. The certified result\
        \ follows after the close. A canceled vote has no result: its tally stays\
        \ as it was, and is shown even if the rules hid it."
      operationId: tally
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The tally
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/TallyView"
        "304":
          description: "Unchanged: If-None-Match has its ETag"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal, or you may not see it"
        "423":
          $ref: "#/components/responses/ResultSealed"
          description: "result-sealed: hidden until voting closes"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/proposals/{id}/withdrawals/{choice}:
    put:
      summary: Enters that a candidate has withdrawn from an election
      description: "Possible until the vote ends. It goes into the public log, and\
        \ cannot be undone. Ballots that name the candidate stay valid."
      operationId: withdrawCandidate
      tags:
      - votes
      parameters:
      - description: "The candidate's number among the choices, from 1"
        name: choice
        in: path
        required: true
        schema:
          type: integer
          format: int32
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: All who have withdrawn
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Withdrawals"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such proposal or candidate, or you are no member\
            \ of its space"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the vote is no election, or is over"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/auditor-links:
    post:
      summary: "Makes a link that reads a vote, a meeting or a period without an account"
      description: "It lasts 90 days, and ends the link that the vote or the meeting\
        \ had before."
      operationId: makeSpaceAuditorLink
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AuditScope"
        required: true
      responses:
        "200":
          description: The link
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditorLink"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: not exactly one scope; a period of over\
            \ ten years or 5,000 votes"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: you are no member of the space, or it has no such\
            \ vote or meeting"
        "409":
          description: "meeting-state: the minutes are not finished; state-conflict:\
            \ the space has 100 links for periods"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                meeting-state:
                  $ref: "#/components/examples/MeetingState"
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: The auditors' links of a space that have not ended
      operationId: listAuditorLinks
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: "The links, newest first"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AuditorLinks"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: you are no member of the space, or it has no such\
            \ vote or meeting"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/auditor-links/preview:
    post:
      summary: What an auditor's link would reveal
      description: This changes nothing.
      operationId: previewAuditorLink
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AuditScope"
        required: true
      responses:
        "200":
          description: "The contents, as the auditor would get them"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Audit"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: not exactly one scope; a period of over\
            \ ten years or 5,000 votes"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: you are no member of the space, or it has no such\
            \ vote or meeting"
        "409":
          $ref: "#/components/responses/MeetingState"
          description: "meeting-state: the minutes are not finished"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/auditor-links/{linkId}:
    delete:
      summary: Ends an auditor's link
      operationId: endSpaceAuditorLink
      tags:
      - votes
      parameters:
      - name: linkId
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "204":
          description: The space has no such link now
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: you are no member of the space, or it has no such\
            \ vote or meeting"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/trustees:
    get:
      summary: "The trustees of a space, and how far their ceremony is"
      operationId: trustees
      tags:
      - trustees
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: The trustees
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trustees"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you are no member of it"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    put:
      summary: "Names trustees, and asks them to make their key"
      description: It ends an unfinished ceremony. The present trustees stay until
        the new one is over.
      operationId: nameTrustees
      tags:
      - trustees
      parameters:
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TrusteesRequest"
        required: true
      responses:
        "200":
          description: The trustees
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trustees"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: the people are not different members, or\
            \ the threshold is not more than half of them and at most all"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you are no member of it"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/trustees/{groupId}:
    delete:
      summary: "Dismisses trustees, or ends their ceremony"
      description: Votes that have opened still need them.
      operationId: dismissTrustees
      tags:
      - trustees
      parameters:
      - $ref: "#/components/parameters/GroupId"
      - $ref: "#/components/parameters/SpaceId"
      responses:
        "200":
          description: The trustees
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trustees"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner or admin"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you are no member of it"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/trustees/{groupId}/message:
    put:
      summary: Sends my message of the present round
      operationId: sendCeremonyMessage
      tags:
      - trustees
      parameters:
      - $ref: "#/components/parameters/GroupId"
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CeremonyRequest"
        required: true
      responses:
        "200":
          description: The trustees
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trustees"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are not one of these trustees"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you are no member of it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: it is another round, or you have sent another\
            \ message in it"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "422":
          $ref: "#/components/responses/InvalidTrusteeMessage"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/spaces/{spaceId}/trustees/{groupId}/reminders:
    post:
      summary: Asks a trustee again to take part in the ceremony
      operationId: remindOfCeremony
      tags:
      - trustees
      parameters:
      - $ref: "#/components/parameters/GroupId"
      - $ref: "#/components/parameters/SpaceId"
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TrusteeReminder"
        required: true
      responses:
        "200":
          description: The trustees
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Trustees"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
          description: "forbidden: you are no owner, admin or trustee"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you are no member of it"
        "409":
          $ref: "#/components/responses/StateConflict"
          description: "state-conflict: the ceremony does not wait for this person,\
            \ or they were reminded in the last ten minutes"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: the membership cannot be checked now"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/ballots:
    get:
      summary: "My ballots on all proposals as they stand, newest first, with their\
        \ receipts"
      operationId: myBallots
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of ballots
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMyBallot"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: limit or cursor"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/ineligible-votes:
    get:
      summary: "The open votes in my spaces on which I cannot vote, and why"
      description: "At most 20, the one that ends first at the top."
      operationId: ineligibleVotes
      tags:
      - votes
      responses:
        "200":
          description: The votes
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/IneligibleVoteList"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "503":
          $ref: "#/components/responses/Unavailable"
          description: "unavailable: repeat the request after Retry-After"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/pending-votes:
    get:
      summary: "The open votes that await my ballot, the one that ends first at the\
        \ top"
      description: "In all spaces. A vote appears a moment after it has opened, also\
        \ if you have delegated your weight, and disappears when you vote. A page\
        \ can have fewer votes than its limit: more follow as long as there is a nextCursor."
      operationId: pendingVotes
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of votes
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PagePendingVote"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: limit or cursor"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/users/me/vote-overview:
    get:
      summary: "My votes for a start page: those that await me, those I have voted\
        \ on, and how they stand"
      operationId: voteOverview
      tags:
      - votes
      responses:
        "200":
          description: The votes
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VoteOverview"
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
  /api/v1/users/me/votes:
    get:
      summary: "The votes on which I have voted, newest first"
      description: "In all spaces, with the title of the proposal, my choice in words,\
        \ and the outcome. /users/me/ballots has the receipts."
      operationId: myVotes
      tags:
      - votes
      parameters:
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      responses:
        "200":
          description: A page of votes
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageMyVote"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: limit or cursor"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/vote-summaries:
    get:
      summary: "How several votes stand, for a list"
      description: "In the order of the ids. Proposals that are unknown, not published,\
        \ or in a private space of others are left out."
      operationId: voteSummaries
      tags:
      - votes
      parameters:
      - description: "The id of a proposal. Repeat the parameter for each, up to 50\
          \ times"
        required: true
        name: id
        in: query
        schema:
          type: array
          items:
            type: string
      - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: The summaries
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/VoteSummaryList"
        "304":
          description: "Unchanged: If-None-Match has its ETag"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: no id, more than 50, or one that is not\
            \ valid"
        default:
          $ref: "#/components/responses/OtherError"
  /api/v1/voters/{voterId}/ballots:
    get:
      summary: "The visible ballots of a voter in a space, newest first"
      description: "With choice, reason and weight. Secret ballots are left out, and\
        \ so are hidden ones until their vote is closed or canceled."
      operationId: voterBallots
      tags:
      - votes
      parameters:
      - name: voterId
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/Cursor"
      - $ref: "#/components/parameters/Limit"
      - required: true
        name: spaceId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      responses:
        "200":
          description: A page of ballots
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageVoterBallot"
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: spaceId, limit or cursor"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no such space, or you may not see it"
        "503":
          $ref: "#/components/responses/Unavailable"
        default:
          $ref: "#/components/responses/OtherError"
  /log/checkpoint:
    get:
      summary: The newest checkpoint of the public log
      description: "A signed note, as C2SP tlog-checkpoint describes it. docs/formats/log.md\
        \ explains the log."
      operationId: logCheckpoint
      tags:
      - log
      responses:
        "200":
          description: The checkpoint
          content:
            text/plain:
              schema:
                type: string
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the log is just beginning"
        default:
          $ref: "#/components/responses/OtherError"
  /log/keys:
    get:
      summary: "The public keys of checkpoints and receipts, also the earlier ones"
      operationId: logKeys
      tags:
      - log
      responses:
        "200":
          description: The keys
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LogKeys"
        default:
          $ref: "#/components/responses/OtherError"
  /log/proof/{id}/{hash}:
    get:
      summary: The proof that a ballot or another record is in the log
      description: "A checkpoint with the audit path, as C2SP tlog-proof describes\
        \ it. It exists about a second after the receipt."
      operationId: logProof
      tags:
      - log
      parameters:
      - description: The ballotHash of the receipt
        name: hash
        in: path
        required: true
        schema:
          type: string
      - description: The proposalId of the receipt
        name: id
        in: path
        required: true
        schema:
          $ref: "#/components/schemas/UUID"
      responses:
        "200":
          description: The proof
          content:
            text/plain:
              schema:
                type: string
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: it is not in the log, or not yet"
        default:
          $ref: "#/components/responses/OtherError"
  /log/tile/{level}/{index}:
    get:
      summary: "A tile of hashes or entries, as C2SP tlog-tiles describes it"
      operationId: logTile
      tags:
      - log
      parameters:
      - description: "Such as `000`, `x001/234` or `000.p/5`; its slashes are not\
          \ escaped"
        name: index
        in: path
        required: true
        schema:
          type: string
          pattern: .+
      - description: "0 to 7, or `entries`"
        name: level
        in: path
        required: true
        schema:
          type: string
      responses:
        "200":
          description: The tile
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: the log has no such tile"
        default:
          $ref: "#/components/responses/OtherError"
  /log/witnessed:
    get:
      summary: The newest checkpoint that witnesses have cosigned
      operationId: witnessedCheckpoint
      tags:
      - log
      responses:
        "200":
          description: The checkpoint
          content:
            text/plain:
              schema:
                type: string
        "404":
          $ref: "#/components/responses/NotFound"
          description: "not-found: no witness has cosigned"
        default:
          $ref: "#/components/responses/OtherError"
info:
  title: "REChain DAO: votes"
  version: "1"
  description: "Electorates, ballots, running tallies and certified results. A query\
    \ parameter that a route does not know, and a filter without a value, are refused\
    \ with 400."
