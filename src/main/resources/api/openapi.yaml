openapi: 3.1.0
info:
  title: Mini Dynamo
  version: "1.0"
  description: |
    This is the public API of a node. Every node takes every request, and coordinates it among the nodes that keep the key.

    A key has 1 to 1,024 bytes. Any bytes are allowed, percent-encoded. The lengths below are in characters, some of which have several bytes.
    In `/kv/{key}`, everything after `/kv/` is the key, including plain slashes. A segment `.` or `..` between plain slashes is
    refused, because clients and servers rewrite it; use `/kv?key=` for such a key. In a query, `+` is a space, and a plus sign is `%2B`.
    A parameter that is not listed is refused.

    If a node requires no token, it accepts only the host names of its cluster, and no requests from pages of other web sites.
    The setting `origins` lists the sites whose pages may use `/kv`.
    A request with a transfer coding other than `chunked` gets 501. A `Range` is ignored. `server.compression.enabled` compresses
    lists of keys and other answers, but no values, because their `ETag` is their version. Browsers run no script in a stored page
    (`Content-Security-Policy: sandbox`).

    The dashboard passes `/kv` on to a node that is up, and waits for the request's `timeout` and 0.8 s more; longer for a list, a batch or a `wait`. If the
    node does not answer, a read goes to the next node, and so does a write that was not sent. A write that may have reached the node gets 502, and may still appear.
  license:
    name: MIT
    identifier: MIT
servers:
  - url: /
tags:
  - name: keys and values
  - name: looking inside
security:
  - {}
  - token: []

paths:
  /kv/{key}:
    parameters:
      - $ref: "#/components/parameters/keyInPath"
    get:
      tags: [keys and values]
      operationId: get
      summary: Read a value
      parameters: &readParameters
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/explain"
        - $ref: "#/components/parameters/repair"
        - $ref: "#/components/parameters/wait"
        - $ref: "#/components/parameters/ifNoneMatch"
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/ifModifiedSince"
        - $ref: "#/components/parameters/ifUnmodifiedSince"
      responses:
        "200": { $ref: "#/components/responses/Value" }
        "300": { $ref: "#/components/responses/Siblings" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }
        "412": { $ref: "#/components/responses/OtherVersion" }
        "414": { $ref: "#/components/responses/KeyTooLong" }
        "500": { $ref: "#/components/responses/Bug" }
        "503": { $ref: "#/components/responses/Unavailable" }
    head:
      tags: [keys and values]
      operationId: head
      summary: Read the headers of a value, without the value
      parameters: *readParameters
      responses:
        "200":
          description: A value is stored.
          headers: &valueHeaders
            ETag: { $ref: "#/components/headers/ETag" }
            Last-Modified: { $ref: "#/components/headers/LastModified" }
            Dynamo-Expires: { $ref: "#/components/headers/DynamoExpires" }
            Cache-Control: { $ref: "#/components/headers/CacheControl" }
            Dynamo-Replicas: { $ref: "#/components/headers/DynamoReplicas" }
            Dynamo-Consistency: { $ref: "#/components/headers/DynamoConsistency" }
            Dynamo-Context: { $ref: "#/components/headers/ReadContext" }
        "300": { description: Several values are stored. }
        "304": { description: The client already has the newest version. }
        "400": { description: A parameter or the key is wrong. }
        "401": { description: The API token or the secret is missing or wrong. }
        "403": { description: The node does not know the host name in the request. }
        "404": { description: No value is stored under this key. }
        "412": { description: The value has another version. }
        "414": { description: "The key is longer than 1,024 bytes." }
        "500": { description: The request has failed because of a bug. }
        "503": { description: The quorum was not reached. }
    put:
      tags: [keys and values]
      operationId: put
      summary: Store a value
      description: The body is stored unchanged. Reads return it with the same Content-Type.
      parameters: &putParameters
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/ttl"
        - $ref: "#/components/parameters/expires"
        - $ref: "#/components/parameters/explain"
        - $ref: "#/components/parameters/context"
        - $ref: "#/components/parameters/deadline"
        - $ref: "#/components/parameters/writeIfMatch"
        - $ref: "#/components/parameters/writeIfNoneMatch"
      requestBody: &valueBody
        required: true
        description: The value. It has at most 1 MiB, or what `dynamo.max-value-bytes` sets.
        # Generated clients take the first type, so it must allow any bytes.
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
          text/plain:
            schema: { type: string }
            example: world
          "*/*":
            schema: { type: string, format: binary }
      responses: &putResponses
        "200": { $ref: "#/components/responses/ExplainedWrite" }
        "204": { $ref: "#/components/responses/Written" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "409": { $ref: "#/components/responses/Unmerged" }
        "412": { $ref: "#/components/responses/ConditionFailed" }
        "413": { $ref: "#/components/responses/ValueTooLarge" }
        "414": { $ref: "#/components/responses/KeyTooLong" }
        "415": { $ref: "#/components/responses/Coded" }
        "500": { $ref: "#/components/responses/Bug" }
        "502": { $ref: "#/components/responses/NoAnswer" }
        "503": { $ref: "#/components/responses/WriteUnavailable" }
        "507": { $ref: "#/components/responses/DiskFull" }
    delete:
      tags: [keys and values]
      operationId: delete
      summary: Delete a value; without a condition, succeeds also if there is none
      parameters: &deleteParameters
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/explain"
        - $ref: "#/components/parameters/context"
        - $ref: "#/components/parameters/deadline"
        - $ref: "#/components/parameters/writeIfMatch"
        - $ref: "#/components/parameters/writeIfNoneMatch"
      responses: &deleteResponses
        "200": { $ref: "#/components/responses/ExplainedWrite" }
        "204": { $ref: "#/components/responses/Written" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "412": { $ref: "#/components/responses/ConditionFailed" }
        "414": { $ref: "#/components/responses/KeyTooLong" }
        "415": { $ref: "#/components/responses/Coded" }
        "500": { $ref: "#/components/responses/Bug" }
        "502": { $ref: "#/components/responses/NoAnswer" }
        "503": { $ref: "#/components/responses/WriteUnavailable" }
        "507": { $ref: "#/components/responses/DiskFull" }

  /kv:
    get:
      tags: [keys and values]
      operationId: list
      summary: List keys in order, or read one key that a path cannot contain
      description: |
        With `key`, this is a read like that of `/kv/{key}`, with the same parameters. Without `key`, it returns a page of keys, and accepts
        `prefix`, `start`, `end`, `reverse`, `limit`, `cursor`, `values`, `complete`, `r`, `mode`, `timeout`, `repair` and `wait`. A list has the keys that reads with the same `r` and `mode`
        find, or it fails. A page can end early, so go on until `cursor` is null.
      parameters: &listParameters
        - name: key
          in: query
          description: The key, percent-encoded.
          schema: { type: string, minLength: 1, maxLength: 1024 }
        - name: prefix
          in: query
          description: Lists only keys that begin with these bytes, percent-encoded, such as `user/`.
          schema: { type: string, maxLength: 1024 }
        - name: start
          in: query
          description: Lists only the keys from this one on, percent-encoded. Keys are compared byte by byte.
          schema: { type: string, maxLength: 1024 }
        - name: end
          in: query
          description: Lists only the keys before this one, percent-encoded. An empty value sets no bound.
          schema: { type: string, maxLength: 1024 }
        - name: reverse
          in: query
          description: With `true`, the same keys are listed from the last to the first. `start` is still the lower bound.
          schema: { type: boolean }
        - name: limit
          in: query
          description: The maximum number of keys on the page. The default is 100.
          schema: { type: integer, minimum: 1, maximum: 10000 }
        - name: cursor
          in: query
          description: The cursor of the previous page. For the first page, leave it out or empty; `null` is refused, and so is a cursor of the other direction.
          schema: { type: string, pattern: "^[A-Za-z0-9_-]*$" }
        - name: values
          in: query
          description: With `true`, each entry has its value. The page ends at about 2 MiB of values.
          schema: { type: boolean }
        - $ref: "#/components/parameters/complete"
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/explain"
        - $ref: "#/components/parameters/repair"
        - $ref: "#/components/parameters/wait"
        - $ref: "#/components/parameters/ifNoneMatch"
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/ifModifiedSince"
        - $ref: "#/components/parameters/ifUnmodifiedSince"
      responses:
        "200":
          description: A page of keys. With `key`, the answer is that of `/kv/{key}` instead, which a generated client should use.
          headers:
            Dynamo-Consistency: { $ref: "#/components/headers/DynamoConsistency" }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Page" }
            "*/*":
              schema: {}
        "300": { $ref: "#/components/responses/Siblings" }
        "304": { $ref: "#/components/responses/NotModified" }
        "400": { $ref: "#/components/responses/BadRequest" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "404": { $ref: "#/components/responses/NotFound" }
        "412": { $ref: "#/components/responses/OtherVersion" }
        "414": { $ref: "#/components/responses/KeyTooLong" }
        "500": { $ref: "#/components/responses/Bug" }
        "503": { $ref: "#/components/responses/Unavailable" }
    head:
      tags: [keys and values]
      operationId: headByParameter
      summary: Read the headers of the value of a key that a path cannot contain
      parameters: *listParameters
      responses:
        "200": { description: A value is stored. }
        "300": { description: Several values are stored. }
        "304": { description: The client already has the newest version. }
        "400": { description: A parameter or the key is wrong. }
        "401": { description: The API token or the secret is missing or wrong. }
        "403": { description: The node does not know the host name in the request. }
        "404": { description: No value is stored under this key. }
        "412": { description: The value has another version. }
        "414": { description: "The key is longer than 1,024 bytes." }
        "500": { description: The request has failed because of a bug. }
        "503": { description: The quorum was not reached. }
    put:
      tags: [keys and values]
      operationId: putByParameter
      summary: Store a value under a key that a path cannot contain
      parameters:
        - $ref: "#/components/parameters/keyInQuery"
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/ttl"
        - $ref: "#/components/parameters/expires"
        - $ref: "#/components/parameters/explain"
        - $ref: "#/components/parameters/context"
        - $ref: "#/components/parameters/deadline"
        - $ref: "#/components/parameters/writeIfMatch"
        - $ref: "#/components/parameters/writeIfNoneMatch"
      requestBody: *valueBody
      responses: *putResponses
    delete:
      tags: [keys and values]
      operationId: deleteByParameter
      summary: Delete the value of a key that a path cannot contain
      parameters:
        - $ref: "#/components/parameters/keyInQuery"
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/explain"
        - $ref: "#/components/parameters/context"
        - $ref: "#/components/parameters/deadline"
        - $ref: "#/components/parameters/writeIfMatch"
        - $ref: "#/components/parameters/writeIfNoneMatch"
      responses: *deleteResponses
    post:
      tags: [keys and values]
      operationId: batch
      summary: Store, delete and read many keys
      description: |
        The body has up to 10,000 lines of JSON (`BatchLine`) and 4 MiB, whatever its `Content-Type`. It is checked as a whole first. Each line
        is then one ordinary request, with its own quorum and result. Lines are not atomic together; those of one key take effect in their order.
      parameters:
        - $ref: "#/components/parameters/r"
        - $ref: "#/components/parameters/w"
        - $ref: "#/components/parameters/mode"
        - $ref: "#/components/parameters/timeout"
        - $ref: "#/components/parameters/complete"
        - $ref: "#/components/parameters/deadline"
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: array, items: { $ref: "#/components/schemas/BatchLine" } }
            example:
              - { key: user/1, value: Ann, contentType: text/plain }
              - { key: user/2, delete: true }
              - { key: user/1, get: true }
          application/x-ndjson:
            schema: { $ref: "#/components/schemas/BatchLine" }
      responses:
        "200":
          description: Every line has succeeded. A key that does not exist is no failure.
          headers:
            Dynamo-Consistency: { $ref: "#/components/headers/DynamoConsistency" }
            Dynamo-Time: { $ref: "#/components/headers/DynamoTime" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BatchResults" }
        "400":
          description: A line or a parameter is not valid; nothing was stored.
          content: &batchProblem
            application/problem+json:
              schema: { $ref: "#/components/schemas/BatchProblem" }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "408": { $ref: "#/components/responses/TooSlow" }
        "413":
          description: The body or a value is too large, or there are too many lines; nothing was stored.
          content: *batchProblem
        "415": { $ref: "#/components/responses/Coded" }
        "500": { $ref: "#/components/responses/Bug" }
        "502": { $ref: "#/components/responses/NoAnswer" }
        "503":
          description: >-
            At least one line has failed or was not attempted; `results` says which. Repeat those whose `status` is 503. An overloaded node
            answers without `results`.
          headers:
            Retry-After: { $ref: "#/components/headers/RetryAfter" }
            Dynamo-Time: { $ref: "#/components/headers/DynamoTime" }
          content: *batchProblem
        "507":
          description: Like 503, and at least one line has failed because too few replicas have space.
          content: *batchProblem
    options:
      tags: [keys and values]
      operationId: describe
      summary: Show the limits of batches, which keys keep siblings, and the cluster's time
      responses:
        "200":
          description: The limits of this node.
          headers:
            Dynamo-Time: { $ref: "#/components/headers/DynamoTime" }
          content:
            application/json:
              schema:
                type: object
                required: [maxBatchLines, maxBatchBytes, maxValueBytes, siblings]
                properties:
                  maxBatchLines: { type: integer }
                  maxBatchBytes: { type: integer }
                  maxValueBytes: { type: integer }
                  siblings: { type: array, items: { type: string } }
        "401": { $ref: "#/components/responses/Unauthorized" }
        "403": { $ref: "#/components/responses/Forbidden" }

  /health:
    get:
      tags: [looking inside]
      operationId: health
      summary: Check whether the node answers at all
      security: []
      responses:
        "200":
          description: The node answers. If it has a lasting problem, such as a full disk, the text begins with `ok, but` and names it.
          content:
            text/plain:
              schema: { type: string, pattern: "^ok" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "503":
          description: The event loop of the node has not responded for a second.
          content:
            text/plain:
              schema: { type: string }

  /actuator/health:
    get:
      tags: [looking inside]
      operationId: healthInDetail
      summary: Show the health, with its components, such as quorum, storage and clock
      security: []
      responses:
        "200": { $ref: "#/components/responses/Health" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "503": { $ref: "#/components/responses/Health" }

  /actuator/health/liveness:
    get:
      tags: [looking inside]
      operationId: liveness
      summary: Check whether the process works, or should be restarted
      security: []
      responses:
        "200": { $ref: "#/components/responses/Health" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "503": { $ref: "#/components/responses/Health" }

  /actuator/health/readiness:
    get:
      tags: [looking inside]
      operationId: readiness
      summary: Check whether clients should use this node
      description: |
        A node is ready when it has caught up, and the peers that run count it as up. The 503 of a node that is not ready says in
        `description` what the node waits for.
      security: []
      responses:
        "200": { $ref: "#/components/responses/Health" }
        "403": { $ref: "#/components/responses/Forbidden" }
        "503": { $ref: "#/components/responses/Health" }

  /actuator/info:
    get:
      tags: [looking inside]
      operationId: info
      summary: Show the version, the node and its ring
      security: []
      responses:
        "200":
          description: The version, the node and its ring.
          content:
            application/vnd.spring-boot.actuator.v3+json:
              schema:
                type: object
                required: [build, node]
                properties:
                  build:
                    type: object
                    required: [version]
                    properties:
                      version: { type: string }
                  git:
                    type: object
                    description: Has the commit in `commit.id`, if the build knew it.
                  node:
                    type: object
                    required: [id, cluster, ringFingerprint]
                    properties:
                      id: { type: string }
                      cluster: { type: string }
                      ringFingerprint:
                        type: string
                        description: Nodes with different fingerprints refuse each other.
        "403": { $ref: "#/components/responses/Forbidden" }

components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: The API token (`DYNAMO_API_TOKEN`), or the secret (`DYNAMO_SECRET`) if no API token is set.

  parameters:
    keyInPath:
      name: key
      in: path
      required: true
      description: The key, percent-encoded.
      schema:
        type: string
        minLength: 1
        maxLength: 1024
        pattern: '^(?!\.\.?$)'
      example: hello
    keyInQuery:
      name: key
      in: query
      required: true
      description: The key, percent-encoded.
      schema: { type: string, minLength: 1, maxLength: 1024 }
      example: a/../b
    r:
      name: r
      in: query
      description: How many replicas must answer, 1 to N. The names `one`, `quorum` and `all` are accepted too. The default is the cluster's R.
      schema: { type: integer, minimum: 1 }
    w:
      name: w
      in: query
      description: How many replicas must acknowledge the write, 1 to N. The names `one`, `quorum` and `all` are accepted too. The default is the cluster's W.
      schema: { type: integer, minimum: 1 }
    mode:
      name: mode
      in: query
      description: >-
        With `strict`, the key behaves as if there were one copy, provided that all its requests are strict. With `sloppy`, other
        nodes may stand in for replicas that cannot be reached.
      schema: { type: string, enum: [sloppy, strict] }
    timeout:
      name: timeout
      in: query
      description: How long the request may take, in milliseconds. The default is 2000.
      schema: { type: integer, minimum: 1, maximum: 60000 }
    ttl:
      name: ttl
      in: query
      description: The number of seconds until the value expires.
      schema: { type: integer, minimum: 1, maximum: 315360000 }
    expires:
      name: expires
      in: query
      description: Instead of `ttl`, the time at which the value expires, as in `Dynamo-Expires`. It must lie within the next ten years.
      schema: { type: integer, format: int64 }
    repair:
      name: repair
      in: query
      description: With `false`, the read repairs no replica. It is then sloppy.
      schema: { type: boolean }
    wait:
      name: wait
      in: query
      description: >-
        The seconds for which the node holds the answer while it is the one that the client has: 304 for a request with `If-None-Match`
        or `If-Modified-Since`, or 404 for one without a condition. It excludes `explain`.
      schema: { type: integer, minimum: 0, maximum: 60 }
    complete:
      name: complete
      in: query
      description: >-
        With `true`, a list and the reads of a batch wait for every member that is up, and so find every acknowledged write. The answer
        names the other members in `unheard`.
      schema: { type: boolean }
    explain:
      name: explain
      in: query
      description: Returns what each replica did, as JSON, instead of the usual body. Such a read never gets 304.
      allowEmptyValue: true
      schema: { type: boolean }
    context:
      name: Dynamo-Context
      in: header
      description: |
        For keys that keep siblings: the `Dynamo-Context` of an earlier answer for the same key. The write replaces exactly the values
        that this answer contained. Without a context, a `PUT` adds its value to those that are there, and a `DELETE` is refused. To repeat a
        write after a 503 or 507, send the context of that answer; the write then replaces the first attempt.
      schema: { type: string, pattern: "^[A-Za-z0-9_-]*$" }
    deadline:
      name: Dynamo-Deadline
      in: header
      description: |
        A time in milliseconds since 1970. The write gets no version that is later; it is `rejected` instead. A batch starts no line after
        this time. A client that gets no answer waits until the deadline and half a second have passed. Then its attempt cannot win
        against a later write. Count the deadline from `Dynamo-Time`. A conditional write that has got its version in time can still take
        effect after the deadline.
      schema: { type: integer, format: int64, minimum: 0, maximum: 99999999999999 }
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: The ETag of the version that the client has. Several ETags or `*` are allowed.
      schema: { type: string, pattern: '^(\*|(W/)?"[^"]*"(, *(W/)?"[^"]*")*)$' }
    ifMatch:
      name: If-Match
      in: header
      description: The ETag of the version that the client wants. Several ETags or `*` are allowed.
      schema: { type: string, pattern: '^(\*|(W/)?"[^"]*"(, *(W/)?"[^"]*")*)$' }
    writeIfMatch:
      name: If-Match
      in: header
      description: >-
        Makes the write conditional (compare-and-set). It takes effect only if the key's value has this ETag, or one of several. With `*`,
        the key must have any value. A conditional write is strict. It gets 400 with `mode=sloppy`, with a `w` below the cluster's W,
        if R + W is not above N, and for a key that keeps siblings.
      schema: { type: string, minLength: 1 }
    writeIfNoneMatch:
      name: If-None-Match
      in: header
      description: >-
        With `*`, the write takes effect only if the key has no value. A deleted or expired value counts as none. This header has the
        same restrictions as `If-Match`, and a write can have only one of the two.
      schema: { type: string, pattern: '^\*$' }
    ifModifiedSince:
      name: If-Modified-Since
      in: header
      description: >-
        The `Last-Modified` of the version that the client has. Dates are only exact to the second, so a date that was returned within
        two seconds of the write may get the value again, and not 304. Ignored if `If-None-Match` is sent, or if it is not a date.
      schema: { type: string }
    ifUnmodifiedSince:
      name: If-Unmodified-Since
      in: header
      description: Refuses a value that was written after this date. Ignored if `If-Match` is sent, or if it is not a date.
      schema: { type: string }

  headers:
    ETag:
      description: The version of a value. For a page or for several values, a hash of their keys and versions, which is the same at every node.
      schema: { type: string }
    LastModified:
      description: When the value was written, to the second. Two versions can have the same date; the ETag tells them apart.
      schema: { type: string }
    DynamoExpires:
      description: When the value expires, in milliseconds since 1970. Missing if it does not expire.
      required: false
      schema: { type: string, pattern: "^[0-9]+$" }
    CacheControl:
      description: A cache must check an answer by its ETag before each use, and must not store the answer to a request with `wait`.
      schema: { type: string, enum: [no-cache, no-store] }
    DynamoReplicas:
      description: What each replica did, such as `n1=ack n3=ack n2=hinted`.
      schema: { type: string }
    DynamoConsistency:
      description: Whether this answer has the guarantees of strict or of sloppy mode. A list or a batch is strict only if all its parts are.
      schema: { type: string, enum: [strict, sloppy] }
    DynamoContext:
      description: For keys that keep siblings, the context with which to repeat the write, so that it replaces the first attempt.
      required: false
      schema: { type: string, maxLength: 3000 }
    ReadContext:
      description: For keys that keep siblings, which values this answer contains. Send it with the write that replaces them.
      required: false
      schema: { type: string, maxLength: 3000 }
    DynamoTime:
      description: The cluster's time in milliseconds since 1970, after `OPTIONS /kv` and after a request with `Dynamo-Deadline`.
      required: false
      schema: { type: string, pattern: "^[0-9]+$" }
    RetryAfter:
      description: Seconds to wait before a retry.
      schema: { type: string }

  responses:
    Value:
      description: |
        The value, with the Content-Type with which it was stored. With `explain=true`, how it was read.

        A browser that opens this address gets text as `text/plain` if it was stored without a type, or as the form that `curl -d` declares.
      headers: *valueHeaders
      content:
        "*/*":
          schema: { type: string, format: binary }
    Siblings:
      description: |
        The key keeps siblings, and has several values from concurrent writes. They are returned as JSON of the type
        `application/vnd.minidynamo.siblings`, or as `multipart/mixed` if the request accepts that. The type `application/json` is for
        `explain=true`. Merge the values, and write the result with the `Dynamo-Context` of this answer.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
        Dynamo-Context: { $ref: "#/components/headers/ReadContext" }
        Dynamo-Replicas: { $ref: "#/components/headers/DynamoReplicas" }
        Dynamo-Consistency: { $ref: "#/components/headers/DynamoConsistency" }
      content:
        application/vnd.minidynamo.siblings:
          schema:
            type: object
            additionalProperties: false
            required: [values]
            properties:
              values: { type: array, items: { $ref: "#/components/schemas/Sibling" } }
        application/json:
          schema: { $ref: "#/components/schemas/Explained" }
        multipart/mixed:
          schema: { type: string }
    NotModified:
      description: The client already has the newest version.
      headers:
        Dynamo-Context: { $ref: "#/components/headers/ReadContext" }
    Written:
      description: Stored on at least W replicas.
      headers: &writtenHeaders
        Dynamo-Time: { $ref: "#/components/headers/DynamoTime" }
        ETag: { $ref: "#/components/headers/ETag" }
        Dynamo-Replicas: { $ref: "#/components/headers/DynamoReplicas" }
        Dynamo-Consistency: { $ref: "#/components/headers/DynamoConsistency" }
    ExplainedWrite:
      description: Stored. This is the answer with `explain=true`.
      headers: *writtenHeaders
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Explained" }
    BadRequest:
      description: The key or a parameter is wrong; nothing was stored.
      content: &problem
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    Unauthorized:
      description: The API token or the secret is missing or wrong.
      content: *problem
    Forbidden:
      description: The node does not know the name in the `Host` header, or the request comes from a page whose origin is not in the setting `origins`.
      content: *problem
    OtherVersion:
      description: The value or the page has another ETag than the one in `If-Match`, or the value is newer than `If-Unmodified-Since`.
      headers:
        Dynamo-Context: { $ref: "#/components/headers/ReadContext" }
      content: *problem
    ConditionFailed:
      description: >-
        The condition is false, so this request has changed nothing. If the request was a retry, an earlier attempt may have made the
        condition false; read the key to find out.
      headers:
        ETag:
          description: The version of the key's current value. Missing if the key has no value.
          required: false
          schema: { type: string }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/ConditionProblem" }
        application/json:
          schema: { $ref: "#/components/schemas/Explained" }
    Coded:
      description: The request has a Content-Encoding, which would be lost; nothing was changed.
      content: *problem
    Unmerged:
      description: The key has too many values, or too large ones, that no client has merged; nothing was stored.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
        application/json:
          schema: { $ref: "#/components/schemas/Explained" }
    NotFound:
      description: The key has no value, or the value was deleted or has expired.
      headers:
        Dynamo-Context: { $ref: "#/components/headers/ReadContext" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
        application/json:
          schema: { $ref: "#/components/schemas/Explained" }
    TooSlow:
      description: The value did not arrive within 60 seconds; nothing was stored.
      content: *problem
    ValueTooLarge:
      description: The value is too large; nothing was stored.
      content: *problem
    KeyTooLong:
      description: The key is longer than 1,024 bytes, or than 1,014 bytes in a conditional write; nothing was stored.
      content: *problem
    Bug:
      description: The request has failed because of a bug, which the node has logged. A write may have been stored.
      content: *problem
    NoAnswer:
      description: Only from the dashboard. The node to which it passed the write gave no answer, so the write may still appear.
      content: *problem
    Unavailable:
      description: The read quorum was not reached.
      headers:
        Retry-After: { $ref: "#/components/headers/RetryAfter" }
      content: &quorum
        application/problem+json:
          schema: { $ref: "#/components/schemas/QuorumProblem" }
        application/json:
          schema: { $ref: "#/components/schemas/Explained" }
    WriteUnavailable:
      description: |
        The write quorum was not reached. If `outcome` is `rejected`, the write is stored nowhere and will never appear. If it is
        `indeterminate`, the write may still appear. A repeated request counts as a new write. For a key that keeps siblings, repeat it with the
        `Dynamo-Context` of this answer.

        The conditional writes of one key take turns. A write that has waited too long for its turn is `rejected`; retry it after a short
        pause.
        After `indeterminate`, repeat it with the same condition until it gets 204 or 412.
      headers:
        Retry-After: { $ref: "#/components/headers/RetryAfter" }
        Dynamo-Context: { $ref: "#/components/headers/DynamoContext" }
        Dynamo-Time: { $ref: "#/components/headers/DynamoTime" }
      content: *quorum
    DiskFull:
      description: Too few replicas have space on their disks, or memory for new keys. The write may still appear.
      headers:
        Dynamo-Context: { $ref: "#/components/headers/DynamoContext" }
      content: *quorum
    Health:
      description: The health.
      content:
        application/vnd.spring-boot.actuator.v3+json:
          schema:
            type: object
            required: [status]
            properties:
              status: { type: string, enum: [UP, DOWN, OUT_OF_SERVICE, UNKNOWN] }
              description: { type: string }
              components: { type: object }
              groups: { type: array, items: { type: string } }

  schemas:
    Problem:
      type: object
      description: RFC 9457.
      required: [type, title, status, detail]
      properties:
        type: { type: string }
        title: { type: string }
        status: { type: integer }
        detail: { type: string, description: A sentence that says what was wrong and what is accepted. }
        why: { type: string, description: 'If the coordinator has refused the request, the beginning of `detail`, which says what has decided it.' }
      example:
        type: about:blank
        title: Bad Request
        status: 400
        detail: 'mode is "loose"; it must be strict or sloppy'
    QuorumProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [required, acknowledged, outcome, replicas]
          properties:
            required: { type: integer }
            acknowledged: { type: integer }
            live: { type: integer }
            outcome: { type: string, enum: [rejected, indeterminate] }
            replicas: { type: array, items: { $ref: "#/components/schemas/Replica" } }
    ConditionProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [outcome, replicas]
          properties:
            outcome: { type: string, enum: [condition failed] }
            replicas: { type: array, items: { $ref: "#/components/schemas/Replica" } }
    Replica:
      type: object
      required: [node, answer]
      properties:
        node: { type: string }
        standsFor: { type: string }
        answer:
          type: string
          enum: [ack, superseded, hinted, newest, stale, missing, refused, failed, down, unasked, pending]
        version: { type: string }
        elapsedMicros: { type: integer, format: int64 }
        detail: { type: string }
    Sibling:
      type: object
      additionalProperties: false
      description: One of several values. It has `valueBase64` instead of `value` if the bytes are not text.
      required: [contentType, version, writer, writtenAtMillis]
      properties:
        value: { type: string }
        valueBase64: { type: string }
        contentType: { type: string }
        version: { type: string }
        writer: { type: string, description: The node that coordinated the write. }
        writtenAtMillis: { type: integer, format: int64 }
        expiresAtMillis: { type: integer, format: int64 }
    Explained:
      type: object
      additionalProperties: false
      required: [key, keyEncoded, token, partition, primaries, fallbacks, mode, required, consistency, outcome, replicas]
      properties:
        key: { type: string }
        keyEncoded: { type: string }
        token: { type: string, pattern: "^[0-9a-f]{16}$" }
        partition: { type: integer, minimum: 0, maximum: 16383 }
        primaries: { type: array, items: { type: string } }
        fallbacks: { type: array, items: { type: string } }
        mode: { type: string, enum: [sloppy, strict] }
        required: { type: integer }
        consistency: { type: string, enum: [sloppy, strict] }
        latencyMicros: { type: integer, format: int64 }
        waitedMicros:
          type: integer
          format: int64
          description: How long other writers of the key have delayed a conditional write. Missing if they have not.
        outcome:
          type: string
          enum: [written, conflict, condition failed, rejected, indeterminate, disk full, found, not found, unavailable]
        why: { type: string, description: What has decided the request. }
        acknowledged: { type: integer }
        version: { type: string }
        writer: { type: string }
        writtenAtMillis: { type: integer, format: int64 }
        contentType: { type: string }
        valueBytes: { type: integer }
        valueBase64: { type: string }
        expiresAtMillis: { type: integer, format: int64 }
        siblings: { type: array, items: { $ref: "#/components/schemas/Sibling" } }
        context: { type: string }
        replicas: { type: array, items: { $ref: "#/components/schemas/Replica" } }
        rounds:
          type: array
          description: >-
            The rounds of the request, in their order. A sloppy request has `ask` or `store`, and a strict request can have both.
            A conditional write can have several of each.
          items:
            type: object
            additionalProperties: false
            required: [round, required, replicas]
            properties:
              round: { type: string, enum: [ask, store] }
              subject:
                type: string
                enum: [key, ballot, proposal]
                description: Only in a conditional write. What the round has read or stored.
              required: { type: integer }
              replicas: { type: array, items: { $ref: "#/components/schemas/Replica" } }
        hinted: { type: array, items: { type: string } }
        repaired: { type: array, items: { type: string } }
    ValueFields:
      type: object
      description: A value, as in a line of an export.
      properties:
        value:
          type: string
          description: >-
            The value as text. An answer has it only if it is UTF-8 of up to 1 MiB without control characters. A request may also have
            an object or an array here, which is stored as `application/json`.
        valueBase64: { type: string, contentEncoding: base64, description: Any other value. }
        contentType: { type: string, description: Missing for `application/octet-stream`. }
        expiresAtMillis: { type: integer, format: int64, description: "When the value expires, in milliseconds since 1970." }
    Values:
      allOf:
        - $ref: "#/components/schemas/ValueFields"
        - type: object
          properties:
            values: { type: array, items: { $ref: "#/components/schemas/ValueFields" }, description: The several values of a key that keeps siblings. }
    BatchLine:
      description: Has `key` or `keyEncoded`, and either a value, `values`, `delete` or `get`. Beside one of the others, an empty `values` is ignored.
      allOf:
        - $ref: "#/components/schemas/Values"
        - type: object
          properties:
            key: { type: string }
            keyEncoded: { type: string, description: "The key, percent-encoded." }
            ttl: { type: integer, minimum: 1, description: "The seconds after which the value expires, instead of `expiresAtMillis`. Each of several `values` can have its own." }
            delete: { type: boolean }
            get: { type: boolean }
            context: { type: string, description: "For a key that keeps siblings, the context of a read, as in `Dynamo-Context`." }
    BatchResult:
      allOf:
        - $ref: "#/components/schemas/Values"
        - type: object
          required: [status, outcome]
          properties:
            key: { type: string }
            keyEncoded: { type: string, description: Instead of a key that is not UTF-8. }
            status: { type: integer, description: The status that the single request would have had. }
            outcome:
              type: string
              enum: [written, expired, found, not found, conflict, rejected, indeterminate, disk full, unavailable, not attempted]
              description: A line whose `expiresAtMillis` has passed is `expired`, and changes nothing.
            detail: { type: string }
            version: { type: string }
            context: { type: string }
    BatchResults:
      type: object
      required: [results]
      properties:
        results: { type: array, items: { $ref: "#/components/schemas/BatchResult" }, description: "One for each line, in their order." }
        unheard: &unheard
          type: array
          items: { type: string }
          description: With `complete=true`, the members that did not answer. Writes that only they hold are missing.
    BatchProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          properties:
            line: { type: integer, description: "The line that is not valid, from 1." }
            outcome: { type: string, enum: [rejected, indeterminate], description: "With `rejected`, no line has stored anything." }
            results: { type: array, items: { $ref: "#/components/schemas/BatchResult" } }
            unheard: *unheard
    Page:
      type: object
      required: [keys, cursor]
      properties:
        keys:
          type: array
          items:
            allOf:
              - $ref: "#/components/schemas/Values"
              - type: object
                required: [key, keyEncoded, version, valueBytes, writtenAtMillis]
                properties:
                  key: { type: string, description: The key for display. }
                  keyEncoded: { type: string }
                  version: { type: string }
                  valueBytes: { type: integer }
                  writtenAtMillis: { type: integer, format: int64 }
        cursor:
          type: [string, "null"]
          description: The cursor of the next page; null on the last page.
        unheard: *unheard
