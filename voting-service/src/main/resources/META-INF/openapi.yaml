# Schemas of the JSON that the service does not write from Java records: choices, certified results, the steps of an
# explanation. Quarkus merges them into the API's description; records refer to them with @Schema(ref = …). SchemasTest
# holds them to what is written, also by earlier versions.
openapi: 3.1.0
components:
  schemas:
    BallotTypedData:
      description: The argument of eth_signTypedData_v4 (EIP-712)
      type: object
      required: [primaryType, types, domain, message]
      properties:
        primaryType: {type: string}
        types:
          type: object
          additionalProperties:
            type: array
            items:
              type: object
              required: [name, type]
              properties:
                name: {type: string}
                type: {type: string}
        domain:
          type: object
          required: [name, version]
          properties:
            name: {type: string}
            version: {type: string}
        message:
          type: object
          required: [voter, proposal, title, choice, reason, revision, chainId, token, balancesAt, contentHash]
          properties:
            voter: {type: string}
            proposal: {type: string}
            title: {type: string}
            choice: {type: string, description: "The choice in words, or the hash of a secret ballot"}
            reason: {type: string, description: "The reason as it will be stored, or empty"}
            revision: {type: integer}
            chainId: {type: string}
            token: {type: string, description: The address of the token's contract}
            balancesAt: {type: string, description: "The time of the balances, in UTC and whole seconds"}
            contentHash: {type: string}
    WholeNumber:
      description: A whole number, as a string because it may have more digits than a JSON number holds
      type: string
      pattern: "^(0|[1-9][0-9]*)$"
      examples: ["1250"]
    ExactNumber:
      description: A whole number or a fraction, as a string
      type: string
      pattern: "^(0|[1-9][0-9]*)(/[1-9][0-9]*)?$"
      examples: ["1250", "521/84"]
    DecimalNumber:
      description: A decimal number, as a string
      type: string
      pattern: "^(0|[1-9][0-9]*)([.][0-9]+)?$"
      examples: ["6.25"]
    Sha256:
      description: A SHA-256 in lower-case hexadecimal digits
      type: string
      pattern: "^[0-9a-f]{64}$"

    # What a ballot says.
    Choice:
      description: What a ballot says, in the form of the proposal's voting system. Options go by their numbers, from 1.
      anyOf:
      - $ref: "#/components/schemas/OneOption"
      - $ref: "#/components/schemas/ApprovedOptions"
      - $ref: "#/components/schemas/Ranking"
      - $ref: "#/components/schemas/Points"
      - $ref: "#/components/schemas/EncryptedChoice"
      - $ref: "#/components/schemas/UrnChoice"
    UrnChoice:
      description: Stands for the choice of a ballot that tellers have counted without names
      type: object
      required: [paper]
      properties:
        paper: {$ref: "#/components/schemas/Sha256", description: Of the record with their totals}
    EncryptedChoice:
      description: Stands for the choice of a secret ballot, which only its voter knows
      type: object
      required: [encrypted]
      properties:
        encrypted: {$ref: "#/components/schemas/Sha256", description: Of the encrypted ballot}
    OneOption:
      description: >-
        basic and optimistic: 1 for, 2 against, 3 abstain, and with a veto 4 against with veto. single-choice: any option.
      type: integer
      minimum: 1
      examples: [1]
    ApprovedOptions:
      description: "approval and budget: every option that the voter approves of"
      type: array
      items: {type: integer, minimum: 1}
      examples: [[1, 3]]
    Ranking:
      description: >-
        ranked-choice, stv, borda, copeland and schulze: the best rank first. A rank is an option, or a list where the rules
        let options share a rank or let a rank be empty.
      type: array
      items:
        anyOf:
        - {type: integer, minimum: 1}
        - {type: array, items: {type: integer, minimum: 1}}
      examples: [[2, 1, 3], [[1, 2], 3], [2, [], 1]]
    Points:
      description: >-
        weighted, quadratic and score: points by option. Ballots are shown with whole numbers in the same proportion.
      type: object
      additionalProperties: {type: number, minimum: 0}
      examples: [{"1": 3, "2": 1}]

    # What a vote came to.
    VoteState:
      description: Where the vote stands, or its outcome once that is certified. HELD is a recount that disagreed.
      type: string
      enum: [PENDING, ACTIVE, TALLYING, HELD, CANCELED, SUCCEEDED, DEFEATED, NO_QUORUM, TIED, VETOED, SURVEY_DONE]
    Outcome:
      description: How the vote ended
      type: string
      enum: [SUCCEEDED, DEFEATED, NO_QUORUM, TIED, VETOED, SURVEY_DONE]
    EmptySeatsList:
      description: The seats that an election has left empty, by reason
      type: array
      items: {$ref: "#/components/schemas/EmptySeats"}
    EmptySeats:
      type: object
      required: [reason, seats]
      properties:
        reason: {type: string, enum: [TIE, SECOND_ROUND, TOO_FEW_VOTES, WITHDRAWN, NO_CANDIDATE]}
        seats: {type: integer}
    ResultDocument:
      description: >-
        The certified result. resultHash is the SHA-256 of its canonical form (RFC 8785). How a system came to its scores
        stands in rounds, pairs, paths, dropped, spending or election.
      type: object
      required: [proposalId, spaceId, startsAt, endsAt, scheduledEndsAt, system, rulesHash, electorateRoot, eligible, cast,
        scores, quorum, winners, tied, outcome]
      properties:
        proposalId: {type: string, format: uuid}
        spaceId: {type: string, format: uuid}
        startsAt: {type: string, format: date-time}
        endsAt: {type: string, format: date-time, description: When voting ended}
        scheduledEndsAt: {type: string, format: date-time, description: When it was to end as it was published}
        system:
          type: string
          enum: [basic, optimistic, single-choice, approval, weighted, quadratic, score, borda, ranked-choice, stv, copeland,
            schulze, budget]
        rulesHash: {$ref: "#/components/schemas/Sha256"}
        electorateRoot:
          description: The merkleRoot of the electorate
          type: [string, "null"]
          pattern: "^[0-9a-f]{64}$"
        eligible:
          description: All who could have voted
          type: object
          required: [weight, voters]
          properties:
            weight: {$ref: "#/components/schemas/WholeNumber"}
            voters: {$ref: "#/components/schemas/WholeNumber"}
            represented:
              $ref: "#/components/schemas/WholeNumber"
              description: Voters without a ballot whose weight a delegate has cast. Only if the quorum counts them.
            proxyBallots:
              $ref: "#/components/schemas/WholeNumber"
              description: Ballots of proxies without own weight, who are not among the voters. Missing if there are none.
            present:
              description: The voters who attended in person or by proxy. Only in a meeting.
              type: object
              required: [voters, weight]
              properties:
                voters: {$ref: "#/components/schemas/WholeNumber"}
                weight: {$ref: "#/components/schemas/WholeNumber"}
            withdrawn:
              description: The candidates who have withdrawn. Missing if there are none.
              type: array
              items: {type: integer}
        cast:
          type: object
          required: [weight, ballots]
          properties:
            weight: {$ref: "#/components/schemas/WholeNumber"}
            ballots: {$ref: "#/components/schemas/WholeNumber"}
        scores:
          description: What each option came to, in the options' order
          type: array
          items:
            type: object
            required: [choice, label, score]
            properties:
              choice: {type: integer}
              label: {type: string}
              score: {$ref: "#/components/schemas/DecimalNumber"}
              exact: {$ref: "#/components/schemas/ExactNumber", description: Where the score is a fraction}
        quota: {$ref: "#/components/schemas/ExactNumber", description: "stv: the weight that wins a seat"}
        rounds:
          description: "ranked-choice and stv: who won or left, round by round"
          type: array
          items:
            type: object
            required: [standing, continuing, inactive, eliminated, elected]
            properties:
              standing:
                description: The options that are in
                type: array
                items:
                  type: object
                  required: [choice, weight]
                  properties:
                    choice: {type: integer}
                    weight: {$ref: "#/components/schemas/ExactNumber"}
              continuing: {$ref: "#/components/schemas/ExactNumber", description: The weight of the ballots that count}
              inactive:
                description: The weight of those that do not any more, by what ended it
                type: object
                required: [exhausted, overvoted, repeated, skipped]
                properties:
                  exhausted: {$ref: "#/components/schemas/ExactNumber"}
                  overvoted: {$ref: "#/components/schemas/ExactNumber"}
                  repeated: {$ref: "#/components/schemas/ExactNumber"}
                  skipped: {$ref: "#/components/schemas/ExactNumber"}
              eliminated: {type: array, items: {type: integer}}
              elected: {type: array, items: {type: integer}}
              transfer:
                description: What is handed on of a winner's ballots
                type: object
                required: [choice, surplus, share]
                properties:
                  choice: {type: integer}
                  surplus: {$ref: "#/components/schemas/ExactNumber"}
                  share: {$ref: "#/components/schemas/ExactNumber"}
              tieBreak: {$ref: "#/components/schemas/TieBreak"}
        pairs:
          description: "copeland and schulze: the weight that ranks an option (row) above another (column)"
          type: array
          items: {type: array, items: {$ref: "#/components/schemas/WholeNumber"}}
        paths:
          description: "schulze: the strength of the strongest path from an option (row) to another (column)"
          type: array
          items: {type: array, items: {$ref: "#/components/schemas/ExactNumber"}}
        dropped:
          description: "schulze: options that did not stand up to the default option"
          type: array
          items:
            type: object
            required: [choice, by]
            properties:
              choice: {type: integer}
              by: {$ref: "#/components/schemas/Hurdle"}
        spending:
          description: "budget: the options in the order in which they were offered it"
          type: array
          items:
            type: object
            required: [choice, support, cost, left, answer]
            properties:
              choice: {type: integer}
              support: {$ref: "#/components/schemas/ExactNumber"}
              cost: {$ref: "#/components/schemas/WholeNumber"}
              left: {$ref: "#/components/schemas/WholeNumber", description: What there was to spend}
              answer: {$ref: "#/components/schemas/Funding"}
              tieBreak: {$ref: "#/components/schemas/TieBreak"}
        election:
          description: "approval with seats: how the seats were filled"
          type: object
          required: [seats, blank, tooFew]
          properties:
            seats: {type: integer}
            blank: {$ref: "#/components/schemas/WholeNumber", description: The weight of the blank ballots}
            tooFew: {type: array, items: {type: integer}, description: Candidates without a vote or below a threshold}
            secondRound: {type: array, items: {type: integer}, description: "Its candidates, if a second round follows"}
        quorum: {$ref: "#/components/schemas/ResultBar"}
        approval: {$ref: "#/components/schemas/ResultBar"}
        minimumApproval: {$ref: "#/components/schemas/ResultBar"}
        veto: {$ref: "#/components/schemas/ResultBar"}
        winners: {type: array, items: {type: integer}, description: "The options that carried, the first first"}
        tied: {type: array, items: {type: integer}, description: Options that share the lead or the last places}
        drawn: {type: integer, description: "The one of them that the published seed took, or the first of several"}
        sealed:
          type: string
          enum: [QUORUM, FEW_BALLOTS]
          description: >-
            Why the totals of a secret vote were never decrypted. All scores are then 0, and the quorum counts all weight
            that was cast
        outcome: {$ref: "#/components/schemas/Outcome"}
    ResultBar:
      description: >-
        A bar that the rules set. left is measured × denominator, right is whole × numerator; both are multiplied until they
        are whole. holds tells whether left is more than right (GT), or at least as much (GE).
      type: object
      required: [base, measured, whole, numerator, denominator, left, comparison, right, holds]
      properties:
        base: {$ref: "#/components/schemas/Measure"}
        measured: {$ref: "#/components/schemas/ExactNumber"}
        whole: {$ref: "#/components/schemas/WholeNumber"}
        numerator: {$ref: "#/components/schemas/WholeNumber"}
        denominator: {$ref: "#/components/schemas/WholeNumber"}
        left: {$ref: "#/components/schemas/WholeNumber"}
        comparison: {$ref: "#/components/schemas/Comparison"}
        right: {$ref: "#/components/schemas/WholeNumber"}
        holds: {type: boolean}
    Measure:
      description: >-
        What a bar measures: weight cast, in favour, against, for or abstaining, for or against, all that is eligible; or the
        number of voters (TURNOUT), also with those whose weight a delegate has cast (PRESENT_OR_REPRESENTED); in a meeting
        those who attend in person or by proxy (PRESENT), or their weight (PRESENT_WEIGHT)
      type: string
      enum: [CAST, FOR, AGAINST, FOR_ABSTAIN, FOR_AGAINST, ELIGIBLE, TURNOUT, PRESENT_OR_REPRESENTED, PRESENT, PRESENT_WEIGHT]
    Comparison:
      description: GT for more than, GE for at least
      type: string
      enum: [GT, GE]
    Hurdle:
      description: What the default option kept an option from
      type: string
      enum: [QUORUM, MAJORITY]
    Funding:
      description: >-
        What became of an option at its turn: funded; it costs more than is left; one before it did, which was the end; too
        few approve of it
      type: string
      enum: [FUNDED, TOO_DEAR, AFTER_THE_END, NOT_APPROVED]
    TieBreak:
      description: >-
        What picked one of several level options: the order of the list, from its beginning or its end, the latest round in
        which they differed, or the published seed
      type: string
      enum: [LISTED, REVERSED, EARLIER_ROUNDS, SEEDED]

    # How an outcome came about, for clients that say it in their own words: docs/formats/explanation.md
    Steps:
      description: >-
        With explain=true: the arithmetic step by step. Each step has a code, and the numbers and names of its sentence.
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
        # Last, because its code is open and generated clients take the first type that fits.
        - $ref: "#/components/schemas/ReasonStep"
    NamedOption:
      type: object
      required: [choice, label]
      properties:
        choice: {type: integer, description: "Its number, from 1"}
        label: {type: string}
    TurnoutStep:
      description: How many voted, and how many could have
      type: object
      required: [code, text, ballots, weight, eligibleVoters, eligibleWeight]
      properties:
        code: {type: string, enum: [TURNOUT]}
        text: {type: string}
        ballots: {$ref: "#/components/schemas/WholeNumber"}
        weight: {$ref: "#/components/schemas/WholeNumber"}
        eligibleVoters: {$ref: "#/components/schemas/WholeNumber"}
        eligibleWeight: {$ref: "#/components/schemas/WholeNumber"}
        represented: {$ref: "#/components/schemas/WholeNumber"}
        presentVoters: {$ref: "#/components/schemas/WholeNumber"}
        presentWeight: {$ref: "#/components/schemas/WholeNumber"}
    ScoreStep:
      description: What an option came to
      type: object
      required: [code, text, choice, label, score]
      properties:
        code: {type: string, enum: [SCORE]}
        text: {type: string}
        choice: {type: integer}
        label: {type: string}
        score: {$ref: "#/components/schemas/DecimalNumber"}
    QuotaStep:
      description: The weight that wins a seat
      type: object
      required: [code, text, quota]
      properties:
        code: {type: string, enum: [QUOTA]}
        text: {type: string}
        quota: {$ref: "#/components/schemas/ExactNumber"}
    RoundStep:
      description: A round in which options win or leave
      type: object
      required: [code, text, round, standing, continuing, exhausted, overvoted, repeated, skipped, elected, transfer, eliminated, tieBreak]
      properties:
        code: {type: string, enum: [ROUND]}
        text: {type: string}
        round: {type: integer, description: "Its number, from 1"}
        standing:
          description: The options that are in
          type: array
          items:
            type: object
            required: [choice, label, weight]
            properties:
              choice: {type: integer}
              label: {type: string}
              weight: {$ref: "#/components/schemas/ExactNumber"}
        continuing: {$ref: "#/components/schemas/ExactNumber"}
        exhausted: {$ref: "#/components/schemas/ExactNumber"}
        overvoted: {$ref: "#/components/schemas/ExactNumber"}
        repeated: {$ref: "#/components/schemas/ExactNumber"}
        skipped: {$ref: "#/components/schemas/ExactNumber"}
        elected: {type: array, items: {$ref: "#/components/schemas/NamedOption"}}
        transfer:
          description: What share of each ballot of a winner is handed on
          type: [object, "null"]
          required: [choice, label, share]
          properties:
            choice: {type: integer}
            label: {type: string}
            share: {$ref: "#/components/schemas/ExactNumber"}
        eliminated: {type: array, items: {$ref: "#/components/schemas/NamedOption"}}
        tieBreak: {anyOf: [{$ref: "#/components/schemas/TieBreak"}, {type: "null"}]}
    PairStep:
      description: Two options compared with each other
      type: object
      required: [code, text, first, second]
      properties:
        code: {type: string, enum: [PAIR]}
        text: {type: string}
        first: {$ref: "#/components/schemas/PairSide"}
        second: {$ref: "#/components/schemas/PairSide"}
    PairSide:
      type: object
      required: [choice, label, weight]
      properties:
        choice: {type: integer}
        label: {type: string}
        weight: {$ref: "#/components/schemas/WholeNumber"}
        path: {$ref: "#/components/schemas/ExactNumber"}
    DroppedStep:
      description: An option that did not stand up to the default option
      type: object
      required: [code, text, choice, label, by]
      properties:
        code: {type: string, enum: [DROPPED]}
        text: {type: string}
        choice: {type: integer}
        label: {type: string}
        by: {$ref: "#/components/schemas/Hurdle"}
    OfferStep:
      description: An option's turn at the budget
      type: object
      required: [code, text, choice, label, support, cost, left, answer, tieBreak]
      properties:
        code: {type: string, enum: [OFFER]}
        text: {type: string}
        choice: {type: integer}
        label: {type: string}
        support: {$ref: "#/components/schemas/ExactNumber"}
        cost: {$ref: "#/components/schemas/WholeNumber"}
        left: {$ref: "#/components/schemas/WholeNumber"}
        answer: {$ref: "#/components/schemas/Funding"}
        tieBreak: {anyOf: [{$ref: "#/components/schemas/TieBreak"}, {type: "null"}]}
    BarStep:
      description: A bar that the rules set, with the numbers of ResultBar
      type: object
      required: [code, text, base, measured, denominator, left, comparison, whole, numerator, right, holds]
      properties:
        code: {type: string, enum: [QUORUM, VETO, APPROVAL, MINIMUM_APPROVAL]}
        text: {type: string}
        base: {$ref: "#/components/schemas/Measure"}
        measured: {$ref: "#/components/schemas/ExactNumber"}
        denominator: {$ref: "#/components/schemas/WholeNumber"}
        left: {$ref: "#/components/schemas/WholeNumber"}
        comparison: {$ref: "#/components/schemas/Comparison"}
        whole: {$ref: "#/components/schemas/WholeNumber"}
        numerator: {$ref: "#/components/schemas/WholeNumber"}
        right: {$ref: "#/components/schemas/WholeNumber"}
        holds: {type: boolean}
    ReasonStep:
      description: What decided the vote, and the options that its sentence names
      type: object
      required: [code, text, options]
      properties:
        code:
          type: string
          enum: [DRAWN, SURVEY, QUORUM_MISSED, OBJECTION_REACHED, OBJECTION_MISSED, VETO_REACHED, LEVEL, LEVEL_DEFEATED,
            NO_SUPPORT, APPROVAL_REACHED, APPROVAL_MISSED, MINIMUM_APPROVAL_MISSED, DEFAULT_OPTION_AHEAD, AHEAD,
            SEATS_WON, SEATS_OPEN, BUDGET_GRANTED, BUDGET_UNUSED, SEALED, WITHDRAWN, NO_VOTE, DEFAULT_OPTION_NOT_BEATEN,
            MAJORITY_NOT_REACHED, MINIMUM_NOT_REACHED, SECOND_ROUND, TIE_RUNOFF, TIE_STANDS, SEATS_EMPTY]
        text: {type: string}
        seats: {type: integer, description: Only for SEATS_EMPTY}
        reason: {type: string, enum: [TIE, SECOND_ROUND, TOO_FEW_VOTES, WITHDRAWN, NO_CANDIDATE]}
        options: {type: array, items: {$ref: "#/components/schemas/NamedOption"}}
    OutcomeStep:
      description: How the vote ended
      type: object
      required: [code, text, outcome]
      properties:
        code: {type: string, enum: [OUTCOME]}
        text: {type: string}
        outcome: {$ref: "#/components/schemas/Outcome"}
