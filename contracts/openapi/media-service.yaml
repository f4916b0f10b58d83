# Generated from the service's code; contracts/README.md says how. Do not edit.
---
openapi: 3.1.0
components:
  schemas:
    DocumentFormat:
      type: string
      enum:
      - PDF
      - DOCX
    FileAddress:
      type: object
      required:
      - key
      - path
      - query
      - expiresAt
      properties:
        key:
          type: string
        path:
          type: string
          examples:
          - /files/mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c
        query:
          type:
          - string
          - "null"
          description: Without ?. Null if the path is enough
        expiresAt:
          description: When the address stops working. Null if it does not
          anyOf:
          - $ref: "#/components/schemas/Instant"
            type: string
          - type: "null"
    FileAddresses:
      type: object
      required:
      - addresses
      properties:
        addresses:
          type: array
          items:
            $ref: "#/components/schemas/FileAddress"
    FileAddressesRequest:
      type: object
      required:
      - keys
      properties:
        keys:
          type: array
          maxItems: 200
          items:
            type: string
            maxLength: 80
          description: "The keys of files, as texts and views have them"
    Instant:
      type: string
      format: date-time
      examples:
      - 2022-03-10T16:15:50Z
    PdfBlock:
      type: object
      required:
      - type
      description: "CHAPTER (a new page), SECTION (a chapter without a new page),\
        \ HEADING, SUBHEADING, PARAGRAPH and EMPHASIS have a text. PICTURE has a picture\
        \ and a text that describes it. PROFILE has a name as its text, and may have\
        \ a picture, which stands beside the blocks that are kept with it. The others\
        \ have rows: LIST an item in each, FACTS and HASHES a name and a value, TABLE\
        \ its head first, QR_CODE an address and its caption, SIGNATURES what stands\
        \ below each line."
      properties:
        type:
          $ref: "#/components/schemas/PdfBlockType"
        text:
          type: string
          maxLength: 2000
        rows:
          type: array
          items:
            type: array
            maxItems: 13
            minItems: 1
            items:
              type: string
              maxLength: 1000
        picture:
          type: string
          pattern: "[a-z2-7]{32}(-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6})?"
          description: The key of an uploaded picture. It is left out if the caller
            may not read it
        keepWithPrevious:
          type: boolean
          description: "No page break within or between this block and the one before,\
            \ if they fit on a page"
        small:
          type: boolean
          description: "Small print, as in an annex"
    PdfBlockType:
      type: string
      enum:
      - CHAPTER
      - HEADING
      - PARAGRAPH
      - EMPHASIS
      - LIST
      - FACTS
      - HASHES
      - TABLE
      - QR_CODE
      - SIGNATURES
      - SECTION
      - SUBHEADING
      - PICTURE
      - PROFILE
    PdfDocument:
      type: object
      required:
      - title
      - language
      - blocks
      properties:
        title:
          type: string
          examples:
          - Minutes
          maxLength: 300
          pattern: \S
          description: Also at the foot of each page
        language:
          type: string
          examples:
          - en
          pattern: "[a-z]{2,3}(-[A-Za-z0-9]{1,8}){0,4}"
          description: A language tag. Arabic runs from right to left
        blocks:
          type: array
          minItems: 1
          items:
            $ref: "#/components/schemas/PdfBlock"
        format:
          $ref: "#/components/schemas/DocumentFormat"
          type: string
          description: PDF by default. DOCX is for a word processor
        docx:
          type: boolean
    UUID:
      type: string
      format: uuid
      pattern: "[a-fA-F0-9]{8}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{4}-[a-fA-F0-9]{12}"
    Upload:
      type: object
      required:
      - id
      - key
      - kind
      - name
      - contentType
      - bytes
      - width
      - height
      - colour
      - createdAt
      - address
      properties:
        id:
          $ref: "#/components/schemas/UUID"
        key:
          type: string
          pattern: "^[a-z2-7]{32}(-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6})?$"
          description: Names the file in addresses and texts
        kind:
          $ref: "#/components/schemas/UploadKind"
        name:
          type: string
          description: "Without folders, and with the ending of its type"
        contentType:
          type: string
          examples:
          - image/jpeg
        bytes:
          type: integer
          format: int64
          description: The length of the file as it was sent
        width:
          type:
          - integer
          - "null"
          format: int32
          description: "Of a picture, after it was turned upright"
        height:
          type:
          - integer
          - "null"
          format: int32
        colour:
          type:
          - string
          - "null"
          pattern: "^[0-9a-f]{6}$"
          description: "The average colour of a picture, to show until it comes"
        createdAt:
          $ref: "#/components/schemas/Instant"
        address:
          type: string
          description: "The path for texts. In a private space, POST /api/v1/uploads/addresses\
            \ tells the address that browsers can load."
    UploadKind:
      type: string
      x-extensible-enum:
      - PICTURE
      - DOCUMENT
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
          - document-too-large
          - file-damaged
          - file-disguised
          - file-encrypted
          - file-in-use
          - file-infected
          - file-removed
          - file-unsupported
          - file-with-macros
          - file-with-scripts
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
          - picture-too-large
          - precondition-failed
          - precondition-required
          - request-timeout
          - space-closed
          - state-conflict
          - storage-full
          - storage-unavailable
          - too-many-requests
          - unauthenticated
          - unavailable
          - unsupported-media-type
          - upload-quota-reached
          - uploads-busy
          - uri-too-long
          - virus-check-unavailable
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
  securitySchemes:
    accessToken:
      description: The access token of a sign-in
      type: http
      scheme: bearer
      bearerFormat: JWT
  responses:
    FileInUse:
      description: file-in-use
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            file-in-use:
              $ref: "#/components/examples/FileInUse"
    FileUnsupported:
      description: file-unsupported
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            file-unsupported:
              $ref: "#/components/examples/FileUnsupported"
    Forbidden:
      description: forbidden
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            forbidden:
              $ref: "#/components/examples/Forbidden"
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
    RequestTimeout:
      description: request-timeout
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            request-timeout:
              $ref: "#/components/examples/RequestTimeout"
    StateConflict:
      description: state-conflict
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            state-conflict:
              $ref: "#/components/examples/StateConflict"
    StorageFull:
      description: storage-full
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Problem"
          examples:
            storage-full:
              $ref: "#/components/examples/StorageFull"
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
    DocumentTooLarge:
      value:
        type: urn:rechain-dao:problem:document-too-large
        title: The document is too large when it is unpacked
        status: 422
        detail: Explains what is wrong with this request.
        code: document-too-large
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileDamaged:
      value:
        type: urn:rechain-dao:problem:file-damaged
        title: The file is damaged
        status: 422
        detail: Explains what is wrong with this request.
        code: file-damaged
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileDisguised:
      value:
        type: urn:rechain-dao:problem:file-disguised
        title: The file is something else than it says
        status: 422
        detail: Explains what is wrong with this request.
        code: file-disguised
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileEncrypted:
      value:
        type: urn:rechain-dao:problem:file-encrypted
        title: The document only opens with a password
        status: 422
        detail: Explains what is wrong with this request.
        code: file-encrypted
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileInUse:
      value:
        type: urn:rechain-dao:problem:file-in-use
        title: The file is in use
        status: 409
        detail: Explains what is wrong with this request.
        code: file-in-use
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileInfected:
      value:
        type: urn:rechain-dao:problem:file-infected
        title: The file contains a virus
        status: 422
        detail: Explains what is wrong with this request.
        code: file-infected
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileRemoved:
      value:
        type: urn:rechain-dao:problem:file-removed
        title: Moderators have removed or hidden this file
        status: 409
        detail: Explains what is wrong with this request.
        code: file-removed
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileUnsupported:
      value:
        type: urn:rechain-dao:problem:file-unsupported
        title: The file is no picture or document that we accept
        status: 415
        detail: Explains what is wrong with this request.
        code: file-unsupported
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileWithMacros:
      value:
        type: urn:rechain-dao:problem:file-with-macros
        title: The document contains macros or programs
        status: 422
        detail: Explains what is wrong with this request.
        code: file-with-macros
        traceId: 0af7651916cd43dd8448eb211c80319c
    FileWithScripts:
      value:
        type: urn:rechain-dao:problem:file-with-scripts
        title: The PDF contains scripts or programs
        status: 422
        detail: Explains what is wrong with this request.
        code: file-with-scripts
        traceId: 0af7651916cd43dd8448eb211c80319c
    Forbidden:
      value:
        type: urn:rechain-dao:problem:forbidden
        title: You are not allowed to do this
        status: 403
        detail: Explains what is wrong with this request.
        code: forbidden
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
    PictureTooLarge:
      value:
        type: urn:rechain-dao:problem:picture-too-large
        title: The picture has too many pixels
        status: 422
        detail: Explains what is wrong with this request.
        code: picture-too-large
        traceId: 0af7651916cd43dd8448eb211c80319c
    RequestTimeout:
      value:
        type: urn:rechain-dao:problem:request-timeout
        title: The request took too long to arrive
        status: 408
        detail: Explains what is wrong with this request.
        code: request-timeout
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
    StorageFull:
      value:
        type: urn:rechain-dao:problem:storage-full
        title: There is no space left for files
        status: 507
        detail: Explains what is wrong with this request.
        code: storage-full
        traceId: 0af7651916cd43dd8448eb211c80319c
    StorageUnavailable:
      value:
        type: urn:rechain-dao:problem:storage-unavailable
        title: Files cannot be stored or read at the moment
        status: 503
        detail: Explains what is wrong with this request.
        code: storage-unavailable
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
    UploadQuotaReached:
      value:
        type: urn:rechain-dao:problem:upload-quota-reached
        title: The limit for uploads is reached
        status: 403
        detail: Explains what is wrong with this request.
        code: upload-quota-reached
        traceId: 0af7651916cd43dd8448eb211c80319c
    UploadsBusy:
      value:
        type: urn:rechain-dao:problem:uploads-busy
        title: Too many files are being uploaded at the moment
        status: 503
        detail: Explains what is wrong with this request.
        code: uploads-busy
        traceId: 0af7651916cd43dd8448eb211c80319c
    VirusCheckUnavailable:
      value:
        type: urn:rechain-dao:problem:virus-check-unavailable
        title: The file cannot be checked for viruses at the moment
        status: 503
        detail: Explains what is wrong with this request.
        code: virus-check-unavailable
        traceId: 0af7651916cd43dd8448eb211c80319c
  parameters:
    Id:
      name: id
      in: path
      required: true
      schema:
        $ref: "#/components/schemas/UUID"
    UploadComplete:
      name: Upload-Complete
      in: header
      schema:
        type: string
tags:
- name: files
- name: uploads
paths:
  /api/v1/pdfs:
    post:
      summary: "Typesets a document as a tagged PDF, or as a DOCX file"
      description: "The web app makes minutes with it. Nothing is stored. At most\
        \ 8,000 blocks and cells, 300,000 characters, 100 QR codes, and 500 pictures\
        \ of 16 MB in all."
      operationId: typesetPdf
      tags:
      - files
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PdfDocument"
        required: true
      responses:
        "200":
          description: The file
          content:
            application/pdf:
              schema:
                type: string
                format: binary
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema:
                type: string
                format: binary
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
        "503":
          description: unavailable; membership-unknown
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                unavailable:
                  $ref: "#/components/examples/Unavailable"
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/uploads:
    post:
      summary: Uploads a picture or a document
      description: |-
        The body is the file itself, at most 10 MB. Its type is found by its content: JPEG, PNG, WebP, PDF, Word, Excel, PowerPoint or OpenDocument without macros, or text. Pictures are encoded anew, without what cameras add, such as the place. The same file in the same space has the same key. Files that no text, person or space uses are removed after a day.

        To be able to continue after a lost connection, send Upload-Complete: ?0 with the Upload-Length of the whole file and its first part, or no part. Location is where the next parts go, as in the IETF draft "Resumable Uploads for HTTP".
      operationId: upload
      tags:
      - uploads
      parameters:
      - description: "The name of the file, at most 200 characters"
        name: name
        in: query
        schema:
          type: string
      - description: "Without it, the file is a picture for the own profile"
        name: spaceId
        in: query
        schema:
          $ref: "#/components/schemas/UUID"
      - $ref: "#/components/parameters/UploadComplete"
      - name: Upload-Length
        in: header
        schema:
          type: integer
          format: int64
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          description: The same file was there already
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Upload"
        "201":
          description: "It is stored. After a first part, the answer has no body"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Upload"
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: forbidden; upload-quota-reached
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                upload-quota-reached:
                  $ref: "#/components/examples/UploadQuotaReached"
        "404":
          $ref: "#/components/responses/NotFound"
        "408":
          $ref: "#/components/responses/RequestTimeout"
        "409":
          description: space-closed; file-removed
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                file-removed:
                  $ref: "#/components/examples/FileRemoved"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          $ref: "#/components/responses/FileUnsupported"
        "422":
          description: file-disguised; file-damaged; picture-too-large; file-with-scripts;
            file-with-macros; file-encrypted; document-too-large; file-infected
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                file-disguised:
                  $ref: "#/components/examples/FileDisguised"
                file-damaged:
                  $ref: "#/components/examples/FileDamaged"
                picture-too-large:
                  $ref: "#/components/examples/PictureTooLarge"
                file-with-scripts:
                  $ref: "#/components/examples/FileWithScripts"
                file-with-macros:
                  $ref: "#/components/examples/FileWithMacros"
                file-encrypted:
                  $ref: "#/components/examples/FileEncrypted"
                document-too-large:
                  $ref: "#/components/examples/DocumentTooLarge"
                file-infected:
                  $ref: "#/components/examples/FileInfected"
        "503":
          description: uploads-busy; storage-unavailable; virus-check-unavailable;
            membership-unknown
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                uploads-busy:
                  $ref: "#/components/examples/UploadsBusy"
                storage-unavailable:
                  $ref: "#/components/examples/StorageUnavailable"
                virus-check-unavailable:
                  $ref: "#/components/examples/VirusCheckUnavailable"
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
        "507":
          $ref: "#/components/responses/StorageFull"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/uploads/addresses:
    post:
      summary: Tells the addresses of files
      description: "For all files of a page at once, at most 200. Files that the caller\
        \ may not read are left out. Addresses of files in private spaces work without\
        \ an access token for one to two hours."
      operationId: findFileAddresses
      tags:
      - uploads
      requestBody:
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FileAddressesRequest"
        required: true
      responses:
        "200":
          description: "The addresses, in the order of the request"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FileAddresses"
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
        "503":
          $ref: "#/components/responses/MembershipUnknown"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /api/v1/uploads/{id}:
    delete:
      summary: Removes a file
      description: "People can remove their own files as long as nothing uses them.\
        \ Moderators of the space and operators of the platform can remove every file,\
        \ for good: the moderation log shows their reason, and the same file cannot\
        \ be uploaded there again. Shared caches forget it within a day."
      operationId: removeFile
      tags:
      - uploads
      parameters:
      - description: The key of the file
        name: id
        in: path
        required: true
        schema:
          type: string
      - description: "Why a moderator removes it, at most 1,000 characters"
        name: reason
        in: query
        schema:
          type: string
      responses:
        "204":
          description: It is removed
        "400":
          $ref: "#/components/responses/MalformedRequest"
          description: "malformed-request: moderators need a reason"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          $ref: "#/components/responses/FileInUse"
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
    head:
      summary: Tells how much of an upload is stored
      description: Upload-Offset is where the next part begins.
      operationId: getUploadOffset
      tags:
      - uploads
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "204":
          description: The headers tell how far it is
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          $ref: "#/components/responses/Forbidden"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    get:
      summary: Shows the file that an upload has become
      description: For clients that have not received the answer to the last part.
      operationId: getUpload
      tags:
      - uploads
      parameters:
      - $ref: "#/components/parameters/Id"
      responses:
        "200":
          description: The file
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Upload"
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
          description: "state-conflict: parts are missing"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
    patch:
      summary: Sends the next part of a file
      description: "Upload-Offset says where it begins. With Upload-Complete: ?1 it\
        \ is the last one, and the answer is that to an upload in one piece. The last\
        \ part can be empty, to repeat a request whose answer was lost."
      operationId: continueUpload
      tags:
      - uploads
      parameters:
      - $ref: "#/components/parameters/Id"
      - $ref: "#/components/parameters/UploadComplete"
      - name: Upload-Offset
        in: header
        schema:
          type: integer
          format: int64
      requestBody:
        content:
          application/partial-upload:
            schema:
              type: string
              format: binary
        required: true
      responses:
        "200":
          description: The same file was there already
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Upload"
        "201":
          description: The file is complete and stored
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/Upload"
        "204":
          description: The part is stored; more can follow
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "403":
          description: forbidden; upload-quota-reached
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                forbidden:
                  $ref: "#/components/examples/Forbidden"
                upload-quota-reached:
                  $ref: "#/components/examples/UploadQuotaReached"
        "404":
          $ref: "#/components/responses/NotFound"
        "408":
          $ref: "#/components/responses/RequestTimeout"
        "409":
          description: "state-conflict: the part does not begin where the stored ones\
            \ end; space-closed; file-removed"
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                state-conflict:
                  $ref: "#/components/examples/StateConflict"
                space-closed:
                  $ref: "#/components/examples/SpaceClosed"
                file-removed:
                  $ref: "#/components/examples/FileRemoved"
        "413":
          $ref: "#/components/responses/PayloadTooLarge"
        "415":
          description: unsupported-media-type; file-unsupported
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                unsupported-media-type:
                  $ref: "#/components/examples/UnsupportedMediaType"
                file-unsupported:
                  $ref: "#/components/examples/FileUnsupported"
        "422":
          description: file-disguised; file-damaged; picture-too-large; file-with-scripts;
            file-with-macros; file-encrypted; document-too-large; file-infected
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                file-disguised:
                  $ref: "#/components/examples/FileDisguised"
                file-damaged:
                  $ref: "#/components/examples/FileDamaged"
                picture-too-large:
                  $ref: "#/components/examples/PictureTooLarge"
                file-with-scripts:
                  $ref: "#/components/examples/FileWithScripts"
                file-with-macros:
                  $ref: "#/components/examples/FileWithMacros"
                file-encrypted:
                  $ref: "#/components/examples/FileEncrypted"
                document-too-large:
                  $ref: "#/components/examples/DocumentTooLarge"
                file-infected:
                  $ref: "#/components/examples/FileInfected"
        "503":
          description: uploads-busy; storage-unavailable; virus-check-unavailable;
            membership-unknown
          content:
            application/problem+json:
              schema:
                $ref: "#/components/schemas/Problem"
              examples:
                uploads-busy:
                  $ref: "#/components/examples/UploadsBusy"
                storage-unavailable:
                  $ref: "#/components/examples/StorageUnavailable"
                virus-check-unavailable:
                  $ref: "#/components/examples/VirusCheckUnavailable"
                membership-unknown:
                  $ref: "#/components/examples/MembershipUnknown"
        "507":
          $ref: "#/components/responses/StorageFull"
        default:
          $ref: "#/components/responses/OtherError"
      security:
      - accessToken: []
  /files/{name}:
    get:
      summary: "Downloads a document, or reads a picture of a private space"
      description: Files of private spaces need the query that POST /api/v1/uploads/addresses
        tells their members. Names of pictures are those of /images.
      operationId: file
      tags:
      - uploads
      parameters:
      - name: name
        in: path
        required: true
        schema:
          type: string
      - name: signature
        in: query
        schema:
          type: string
      - name: until
        in: query
        schema:
          type: string
      responses:
        "200":
          description: The file. A document has the content type of its upload
          content:
            application/pdf:
              schema:
                type: string
                format: binary
            application/vnd.openxmlformats-officedocument.wordprocessingml.document: {}
            application/vnd.openxmlformats-officedocument.wordprocessingml.template: {}
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet: {}
            application/vnd.openxmlformats-officedocument.spreadsheetml.template: {}
            application/vnd.openxmlformats-officedocument.presentationml.presentation: {}
            application/vnd.openxmlformats-officedocument.presentationml.slideshow: {}
            application/vnd.openxmlformats-officedocument.presentationml.template: {}
            application/msword: {}
            application/vnd.ms-excel: {}
            application/vnd.ms-powerpoint: {}
            application/vnd.oasis.opendocument.text: {}
            application/vnd.oasis.opendocument.text-template: {}
            application/vnd.oasis.opendocument.spreadsheet: {}
            application/vnd.oasis.opendocument.spreadsheet-template: {}
            application/vnd.oasis.opendocument.presentation: {}
            application/vnd.oasis.opendocument.presentation-template: {}
            application/vnd.oasis.opendocument.graphics: {}
            text/plain: {}
            text/csv: {}
            text/tab-separated-values: {}
            text/markdown: {}
            image/webp:
              schema:
                type: string
                format: binary
            image/jpeg:
              schema:
                type: string
                format: binary
        "304":
          description: It is the one that If-None-Match names
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
  /images/{name}:
    get:
      summary: Reads a picture
      description: "Of a person, or of a space that is not private. The name is the\
        \ key of the picture, then the width (-400, -800 or -1600) and the format\
        \ (.webp or .jpeg), both optional. Without a width, it is the largest; without\
        \ a format, Accept decides. Pictures are not made wider than they are."
      operationId: image
      tags:
      - uploads
      parameters:
      - example: mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c-800.webp
        name: name
        in: path
        required: true
        schema:
          type: string
      responses:
        "200":
          description: The picture
          content:
            image/webp:
              schema:
                type: string
                format: binary
            image/jpeg:
              schema:
                type: string
                format: binary
        "304":
          description: It is the one that If-None-Match names
        "400":
          $ref: "#/components/responses/MalformedRequest"
        "404":
          $ref: "#/components/responses/NotFound"
        default:
          $ref: "#/components/responses/OtherError"
info:
  title: "REChain DAO: files"
  version: "1"
  description: "Pictures and documents: uploading them, at once or in parts, and reading\
    \ them. A query parameter that a route does not know, and a filter without a value,\
    \ are refused with 400."
