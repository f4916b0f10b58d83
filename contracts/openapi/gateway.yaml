---
openapi: 3.1.0
components:
  schemas:
    BrowserCall:
      type: object
      description: A request to the API
      required:
      - path
      - outcome
      - millis
      properties:
        path:
          type: string
          maxLength: 200
          description: "The template of the path, never the path itself"
          examples:
          - "/api/v1/proposals/{id}"
        outcome:
          $ref: "#/components/schemas/CallOutcome"
        millis:
          type: integer
          format: int32
          minimum: 0
          maximum: 60000
          description: "From the request until the whole answer was there, in milliseconds"
    BrowserError:
      type: object
      description: "An error in a script of the web app, without its message"
      required:
      - page
      - kind
      - file
      - line
      - column
      properties:
        page:
          type: string
          maxLength: 200
          description: The template of the page's address
          examples:
          - /p/:id
        kind:
          type: string
          maxLength: 200
          description: "The name of the error, such as TypeError. Unknown ones are\
            \ counted as other"
        file:
          type: string
          pattern: "^[\\w.-]{1,100}$"
          description: "The name of our file, without its folder"
          examples:
          - main-K3TZQ6AB.js
        line:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000000
        column:
          type: integer
          format: int32
          minimum: 0
          maximum: 10000000
    BrowserMeasurements:
      type: object
      description: What a browser has measured since its last report
      properties:
        views:
          type: array
          maxItems: 50
          items:
            $ref: "#/components/schemas/BrowserView"
        calls:
          type: array
          maxItems: 50
          items:
            $ref: "#/components/schemas/BrowserCall"
        errors:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/BrowserError"
    BrowserView:
      type: object
      description: "A page, from when it is shown until another one is, or the window\
        \ is hidden. Browsers leave out what they cannot measure"
      required:
      - page
      properties:
        page:
          type: string
          maxLength: 200
          description: "The template of the page's address, never the address itself.\
            \ Unknown ones are counted as other"
          examples:
          - /p/:id
        largestPaint:
          type: integer
          format: int32
          minimum: 0
          maximum: 60000
          description: "When the largest part of the first page was there, in milliseconds\
            \ since the visit began"
        interactionDelay:
          type: integer
          format: int32
          minimum: 0
          maximum: 60000
          description: "How long the page took to react to a press or a key, in milliseconds;\
            \ the slowest reaction, without one in fifty"
        layoutShift:
          type: number
          format: double
          minimum: 0
          maximum: 100
          description: How much content has moved by itself in the worst five seconds
    CallOutcome:
      type: string
      description: "Whether there was an answer, an answer that the platform had failed\
        \ (5xx), or none"
      enum:
      - ANSWERED
      - FAILED
      - LOST
    PageOfProposal:
      type: object
      required:
      - missing
      properties:
        proposal:
          type: object
          description: "The answer of /proposals/{id}"
        overview:
          type: object
          description: "The answer of /spaces/{idOrSlug}/overview for its space"
        comments:
          type: object
          description: "The answer of /proposals/{id}/comments?limit=50, unless it is a draft"
        result:
          type: object
          description: "The answer of /proposals/{id}/result, once the vote is decided"
        people:
          type: object
          description: "The answer of /users for the authors that the other parts name"
        unread:
          type: object
          description: "With unread=true, the answer of /notifications?limit=1&unread=true"
        missing:
          type: array
          description: The parts whose service has refused or not answered in time
          items:
            type: string
    PageOfSpace:
      type: object
      required:
      - missing
      properties:
        overview:
          type: object
          description: "The answer of /spaces/{idOrSlug}/overview"
        proposals:
          type: object
          description: "The answer of /proposals for the space, with sort=current"
        meetings:
          type: object
          description: "The answer of /meetings?mine=true"
        summaries:
          type: object
          description: "The answer of /vote-summaries for those proposals, in which voted is always false"
        people:
          type: object
          description: "The answer of /users for the authors that the other parts name"
        unread:
          type: object
          description: "With unread=true, the answer of /notifications?limit=1&unread=true"
        missing:
          type: array
          description: The parts whose service has refused or not answered in time
          items:
            type: string
    PageOfStart:
      type: object
      required:
      - missing
      properties:
        votes:
          type: object
          description: "The answer of /users/me/vote-overview, with at most five decided votes"
        meetings:
          type: object
          description: "The answer of /meetings?mine=true"
        people:
          type: object
          description: "The answer of /users for the authors that the other parts name"
        unread:
          type: object
          description: "With unread=true, the answer of /notifications?limit=1&unread=true"
        missing:
          type: array
          description: The parts whose service has refused or not answered in time
          items:
            type: string
    Problem:
      type: object
      required:
      - type
      - title
      - status
      - detail
      - code
      additionalProperties: true
      description: An error (RFC 9457)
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
          x-extensible-enum:
          - forbidden
          - internal-error
          - malformed-request
          - membership-unknown
          - not-found
          - payload-too-large
          - request-timeout
          - too-many-requests
          - unauthenticated
          - unavailable
          - unsupported-media-type
          description: "The stable code of the error, for programs"
        traceId:
          type: string
          description: Finds the request in the logs
  securitySchemes:
    accessToken:
      description: The access token of a sign-in
      type: http
      scheme: bearer
      bearerFormat: JWT
tags:
- name: browsers
paths:
  /api/v1/browser-measurements:
    post:
      summary: "Takes what a browser has measured, without anything about the person"
      operationId: reportBrowserMeasurements
      tags:
      - browsers
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/BrowserMeasurements"
            examples:
              visit:
                value:
                  views:
                  - page: /
                    largestPaint: 840
                    layoutShift: 0.002
                  - page: /p/:id
                    interactionDelay: 48
                    layoutShift: 0
                  calls:
                  - path: "/api/v1/proposals/{id}"
                    outcome: ANSWERED
                    millis: 61
                  errors:
                  - page: /p/:id
                    kind: TypeError
                    file: proposal-K3TZQ6AB.js
                    line: 1
                    column: 5120
      responses:
        "204":
          description: Counted
        "400":
          description: "malformed-request: a value is missing or out of its range"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "408":
          description: "request-timeout: the body took too long to arrive"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "413":
          description: payload-too-large
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "415":
          description: "unsupported-media-type: the body must be application/json"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "429":
          description: "too-many-requests: the address has sent 60 reports in this\
            \ minute"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /api/v1/pages/proposals/{id}:
    get:
      summary: All that the page of a proposal shows
      description: "For the web app: the answers of several routes in one. If proposal fails, its error is the response."
      operationId: pageOfProposal
      tags:
      - browsers
      security:
      - accessToken: []
      parameters:
      - name: id
        in: path
        required: true
        schema:
          type: string
      - name: unread
        in: query
        description: Whether to add the number of unread notifications
        schema:
          type: boolean
      responses:
        "200":
          description: The parts of the page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfProposal"
        "400":
          description: "malformed-request: a query parameter"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "401":
          description: "unauthenticated"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "404":
          description: "not-found: it does not exist, or you may not see it"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        default:
          description: "An error of the main part or of the gateway"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /api/v1/pages/spaces/{idOrSlug}:
    get:
      summary: All that the page of a space shows
      description: "For the web app: the answers of several routes in one. If overview fails, its error is the response."
      operationId: pageOfSpace
      tags:
      - browsers
      security:
      - accessToken: []
      parameters:
      - name: idOrSlug
        in: path
        required: true
        schema:
          type: string
      - name: unread
        in: query
        description: Whether to add the number of unread notifications
        schema:
          type: boolean
      responses:
        "200":
          description: The parts of the page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfSpace"
        "400":
          description: "malformed-request: a query parameter"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "401":
          description: "unauthenticated"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "404":
          description: "not-found: it does not exist, or you may not see it"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        default:
          description: "An error of the main part or of the gateway"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
  /api/v1/pages/start:
    get:
      summary: All that my start page shows
      description: "For the web app: the answers of several routes in one. If votes fails, its error is the response."
      operationId: pageOfStart
      tags:
      - browsers
      security:
      - accessToken: []
      parameters:
      - name: unread
        in: query
        description: Whether to add the number of unread notifications
        schema:
          type: boolean
      responses:
        "200":
          description: The parts of the page
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PageOfStart"
        "400":
          description: "malformed-request: a query parameter"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        "401":
          description: "unauthenticated"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
        default:
          description: "An error of the main part or of the gateway"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
info:
  title: "REChain DAO: gateway"
  version: "1"
  description: What the gateway answers itself.
