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
          enum:
          - malformed-request
          - payload-too-large
          - request-timeout
          - too-many-requests
          - unsupported-media-type
          description: "The stable code of the error, for programs"
        traceId:
          type: string
          description: Finds the request in the logs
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
info:
  title: "REChain DAO: gateway"
  version: "1"
  description: What the gateway answers itself.
