# People write the descriptions and enumerations of parameters, schemas and fields in this file, and the required fields of requests.
# tests/update-reference generates the rest from the code.
openapi: 3.1.0
info:
  title: Sovereign Mesh node
  description: |-
    The REST API of a node. [rest.md](rest.md) has the rules for parsing, authentication, bodies, retries and problems, and the [glossary](glossary.md) explains the terms. Links are relative to the folder docs/reference of the manual.

    A time that ends in `AtMillis`, `SinceMillis` or `UntilMillis` counts milliseconds since 1970. A later release may add fields, and values to an enumeration, so a client must accept those that it does not know.
  version: '1'
servers:
- url: http://127.0.0.1:8640
security:
- token: []
paths:
  /api/v1/bans:
    get:
      tags:
      - mesh
      summary: Lists the nodes that the operator has banned, on a single page.
      operationId: listBans
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageBanJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/bans/{node}:
    put:
      tags:
      - mesh
      summary: '[Bans](../spec/trust.md#bans-and-reports) a node, even across restarts.'
      description: This node refuses all connections with it, and uses it neither as a relay nor as a holder.
      operationId: banPeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - mesh
      summary: Lifts a ban, whether the operator or the node imposed it.
      operationId: unbanPeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/beacons:
    get:
      tags:
      - mesh
      summary: Returns the beacons that this node has heard, and the reason for its own interval.
      operationId: showBeacons
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BeaconsJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules:
    get:
      tags:
      - capsule
      summary: Lists the capsules that this node knows, without patches.
      description: The list can be filtered and ordered.
      operationId: listCapsules
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      - name: publisher
        in: query
        description: Lists only the capsules of this node.
        required: false
        schema:
          type: string
      - name: name
        in: query
        description: Lists only the capsules with this name.
        required: false
        schema:
          type: string
      - name: held
        in: query
        description: Whether to list only the capsules that this node has completely.
        required: false
        schema:
          type: boolean
          default: false
      - name: order
        in: query
        description: The order of the list. By default it is `id`, but a list that is filtered by publisher or name is always `newest` first.
        required: false
        schema:
          type: string
          default: ''
          enum:
          - ''
          - id
          - newest
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageCapsuleJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - capsule
      summary: Publishes the request's body as a public capsule.
      description: The body is streamed and may have any length, and the node responds once it is all on disk.
      operationId: publishCapsule
      parameters:
      - name: name
        in: query
        description: The capsule's name, of at most 128 bytes of printable UTF-8.
        required: true
        schema:
          type: string
      - name: version
        in: query
        description: The capsule's version, of at most 64 bytes.
        required: true
        schema:
          type: string
      - name: dataShards
        in: query
        description: The number of data shards in a generation. Two parity shards are added.
        required: false
        schema:
          type: integer
          format: int32
          default: 4
          enum:
          - 4
          - 6
      - name: proof
        in: query
        description: A proof to attach, in its compact encoding in base64url. `POST /proofs` returns it, and `mesh capsule publish FILE --proof … --dry-run --json` prints it.
        required: false
        schema:
          type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PublishedJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}:
    get:
      tags:
      - capsule
      summary: Returns one capsule.
      operationId: showCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: fetch
        in: query
        description: Whether to ask other nodes for a manifest that this node lacks. It needs the admin token or a manager token.
        required: false
        schema:
          type: boolean
          default: false
      - name: require
        in: query
        description: A key or program that must [prove the capsule](../spec/attached-proofs.md#requirements). Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapsuleJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - capsule
      summary: Deletes this node's copy, even if it is the only one.
      description: The status is 409 `in-use` while the capsule is pinned, being fetched, or needed by a follow or a label.
      operationId: removeCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: force
        in: query
        description: Whether to delete a copy that only labels need.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/content:
    get:
      tags:
      - capsule
      summary: Returns the capsule's content, or 409 `capsule-not-held` if chunks are missing.
      description: The read-only token cannot read a private capsule.
      operationId: readContent
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: partial
        in: query
        description: Whether to return the beginning of a capsule that is still being fetched. That is the `readableBytes`, which are verified and on disk without a gap. The status is 409 if there are none.
        required: false
        schema:
          type: boolean
          default: false
      - name: fetch
        in: query
        description: Whether to stream missing bytes from other nodes. They are neither stored nor announced, and the status is 409 if no node delivers them. It needs the admin token or a manager token.
        required: false
        schema:
          type: boolean
          default: false
      - name: require
        in: query
        description: A key or program that must [prove the capsule](../spec/attached-proofs.md#requirements). Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: Range
        in: header
        description: The range of bytes to return. The status is then 206, or 416 `bad-range`.
        required: false
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/fetch:
    post:
      tags:
      - capsule
      summary: Starts a fetch, or returns the one that is running.
      description: The status is 409 `conflict` if the node already has the capsule. `legs`, `profile` and `fare` apply only to a new fetch.
      operationId: fetchCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: legs
        in: query
        description: The number of circuits, from 1 to 4. 0 means 3 for 4+2 coding, and 4 for 6+2.
        required: false
        schema:
          type: integer
          format: int32
          default: 0
      - name: profile
        in: query
        description: '`frugal` requests parity shards only for late or lost chunks, and `fast` always requests them.'
        required: false
        schema:
          type: string
          default: frugal
          enum:
          - frugal
          - fast
      - name: unlisted
        in: query
        description: Whether to keep the copy without offering it to other nodes.
        required: false
        schema:
          type: boolean
          default: false
      - name: postpone
        in: query
        description: With `unlisted`, whether a fetch that would exceed the monthly traffic limit fails before it downloads.
        required: false
        schema:
          type: boolean
          default: false
      - name: direct
        in: query
        description: Whether a new fetch skips the relays where it can, which shows this node's id and address to each source. It cannot be combined with `unlisted`.
        required: false
        schema:
          type: boolean
          default: false
      - name: base
        in: query
        description: A held capsule to which an unlisted fetch may apply patches. Their holders then learn that the reader has it.
        required: false
        schema:
          type: string
      - name: fare
        in: query
        description: The priority class, from 0 to 3. The default is that of ordinary circuits.
        required: false
        schema:
          type: integer
          format: int32
      - name: atMost
        in: query
        description: How many units the circuits may spend together. After that they continue without paying.
        required: false
        schema:
          type: integer
          format: int64
      - name: require
        in: query
        description: A key or program that must [prove the capsule](../spec/attached-proofs.md#requirements). Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '202':
          description: Accepted
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TransferJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - capsule
      summary: Cancels the fetch.
      description: Data that has already arrived is kept for the next fetch.
      operationId: cancelFetch
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/inspection:
    post:
      tags:
      - run
      summary: Returns what kind of capsule this is and which permissions it asks for.
      description: The capsule is fetched if necessary, but is not run.
      operationId: inspectCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunnableJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/pin:
    put:
      tags:
      - capsule
      summary: Protects a stored capsule from eviction.
      operationId: pinCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - capsule
      summary: Allows the capsule to be evicted again.
      operationId: unpinCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/preparation:
    get:
      tags:
      - run
      summary: Returns the progress of preparing a capsule for a run, an inspection or a start.
      operationId: showPreparation
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PreparationJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/proof:
    get:
      tags:
      - capsule
      summary: Returns the capsule's proof as the three files that snarkjs verifies.
      operationId: exportProof
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: fetch
        in: query
        description: Whether to ask other nodes for a proof that this node lacks. It needs the admin token or a manager token.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ExportedProofJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/run-statement:
    get:
      tags:
      - receipt
      summary: Returns the line with which the [evidence for the host's run](../guides/host.md#attach-a-proof) of this capsule must begin.
      operationId: showRunStatement
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunStatementJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/runs:
    post:
      tags:
      - run
      summary: Runs a program, after fetching it if necessary.
      description: The body, of at most 16 MiB, is its input.
      operationId: startRun
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: arg
        in: query
        description: An argument of the program. Give it once for each argument.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: allow
        in: query
        description: The permissions to grant, separated by commas. They are `clock`, `random` and `unconfined`. A system without a sandbox needs the last, unless a proof is required.
        required: false
        schema:
          type: string
          default: ''
      - name: seconds
        in: query
        description: The time limit, from 1 to 60.
        required: false
        schema:
          type: integer
          format: int32
          default: 60
      - name: steps
        in: query
        description: The limit of steps, which can only be lowered.
        required: false
        schema:
          type: integer
          format: int64
          default: 100000000000
      - name: env
        in: query
        description: An environment variable, as NAME=value. Give it once for each variable.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: argv0
        in: query
        description: The name that the program sees as its own.
        required: false
        schema:
          type: string
          default: capsule
      - name: archive
        in: query
        description: Whether the body is a tar archive that contains the file `stdin` and the folder `in`.
        required: false
        schema:
          type: boolean
          default: false
      - name: require
        in: query
        description: A key or program that must [prove the capsule](../spec/attached-proofs.md#requirements). Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '202':
          description: Accepted
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/service:
    post:
      tags:
      - state
      summary: Serves a site or web capsule at an onion address, and continues after a restart.
      operationId: startCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      - name: atNode
        in: query
        description: Whether to use this node's own address instead of a hidden one.
        required: false
        schema:
          type: boolean
          default: false
      - name: allow
        in: query
        description: The permissions to grant, separated by commas. They are `clock`, `random` and `unconfined`. A system without a sandbox needs the last, unless a proof is required.
        required: false
        schema:
          type: string
          default: ''
      - name: require
        in: query
        description: A key or program that must [prove the capsule](../spec/attached-proofs.md#requirements). Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunningJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/capsules/{id}/withdraw:
    post:
      tags:
      - capsule
      summary: Tells all holders to stop serving a capsule that this node has published, and its patches.
      description: That cannot be undone, and copies that others have stay with them.
      operationId: withdrawCapsule
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapsuleJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/ceremony:
    get:
      tags:
      - ceremony
      summary: Lists the ceremonies and the named proof circuits that this node knows.
      operationId: listCeremonies
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CeremoniesJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - ceremony
      summary: Publishes the plan of a ceremony and joins it.
      operationId: startCeremony
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewCeremonyJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CeremonyJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/ceremony/{id}:
    get:
      tags:
      - ceremony
      summary: Returns one ceremony.
      operationId: showCeremony
      parameters:
      - name: id
        in: path
        description: The ceremony's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CeremonyJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/ceremony/{id}/join:
    post:
      tags:
      - ceremony
      summary: Makes this node verify the ceremony, and contribute in its turn unless `contribute` is false.
      operationId: joinCeremony
      parameters:
      - name: id
        in: path
        description: The ceremony's id.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/JoinJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CeremonyJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/ceremony/{id}/key:
    get:
      tags:
      - ceremony
      summary: Returns the accepted key, of up to about 10 MB, or 404 if there is none.
      operationId: readCeremonyKey
      parameters:
      - name: id
        in: path
        description: The ceremony's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/circuits:
    get:
      tags:
      - mesh
      summary: Lists the circuits that start at this node, on a single page.
      description: The list is complete unless a limit is given.
      operationId: listCircuits
      parameters:
      - name: limit
        in: query
        description: The largest number of circuits, from 1 to 200. Without it, the list is complete.
        required: false
        schema:
          type: integer
          format: int32
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageCircuitJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/denied:
    get:
      tags:
      - mirror
      summary: Returns the deny list.
      operationId: listDenied
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DenyListJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - mirror
      summary: Deletes zones and capsules, and refuses to store, list or read them from now on.
      operationId: addDenied
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DenyListJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DenyListJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/denied/remove:
    post:
      tags:
      - mirror
      summary: Removes entries from the deny list.
      operationId: removeDenied
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/DenyListJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DenyListJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/direct-mirrors:
    get:
      tags:
      - mirror
      summary: Lists the mirrors that are used without relays.
      description: It needs the admin token.
      operationId: listDirectMirrors
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageDirectMirrorJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/direct-mirrors/{node}:
    put:
      tags:
      - mirror
      summary: Makes later shares and reads use this mirror without relays, so the mirror sees this node.
      operationId: addDirectMirror
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - mirror
      summary: Makes this node reach the mirror through relays again, even for zones that were shared directly.
      operationId: removeDirectMirror
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/doctor:
    get:
      tags:
      - doctor
      summary: Checks whether this node is reachable, whether its router forwards a port, whether its clock is right, and what slows its fetches.
      operationId: showDiagnosis
      parameters:
      - name: measure
        in: query
        description: Whether each linked member sends up to 1 MB, so that a slow one can be named.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DiagnosisJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/events:
    get:
      tags:
      - event
      summary: Streams this node's activity and the mesh's operator events as server-sent events.
      operationId: followEvents
      parameters:
      - name: Last-Event-ID
        in: header
        description: The id after which the stream begins. 0 means the oldest event that the node keeps. An id that this node has not given gets a gap, and then every event. Without the header, the stream begins with the last 256 events since the node's start.
        required: false
        schema:
          type: string
          default: ''
      - name: type
        in: query
        description: The only types of event to send, separated by commas. An unknown type is refused.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: topic
        in: query
        description: The only types of operator event to send, beside the events that `type` names. Give it once for each topic, because a comma is part of a topic.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: require
        in: query
        description: Sends only the capsules, receipts and operator events [with a proof](../guides/events.md#require-a-proof) by this key or program. Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      - name: fetch
        in: query
        description: With `require`, whether to download each capsule that has the proof, as an unlisted copy. Later events wait for that.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            text/event-stream:
              schema:
                $ref: '#/components/schemas/NodeEvent'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/fees:
    get:
      tags:
      - fee
      summary: Returns what this node has earned and spent, its balance with each peer, and its bills.
      description: Amounts are in units.
      operationId: showFees
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FeesJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/fees/bills:
    post:
      tags:
      - fee
      summary: Bills a connected peer now for the largest round sum that it owes.
      operationId: makeBill
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewBillJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BillJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/fees/bills/{id}/paid:
    put:
      tags:
      - fee
      summary: Records that one of this node's bills was paid in some other way.
      description: Its units are permanently deducted from what the peer owes.
      operationId: markBillPaid
      parameters:
      - name: id
        in: path
        description: The bill's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BillJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/fees/bills/{id}/payment:
    post:
      tags:
      - fee
      summary: Pays a peer's bill through the wallet program, regardless of the daily limit.
      description: '`GET /fees` shows the result.'
      operationId: payBill
      parameters:
      - name: id
        in: path
        description: The bill's id.
        required: true
        schema:
          type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '202':
          description: Accepted
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BillJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/follows:
    get:
      tags:
      - follow
      summary: Lists all follows with their wanted and running versions, on a single page.
      description: It includes the folders that running `mesh follow` commands write.
      operationId: listFollows
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageFollowJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/follows/signals/wait:
    post:
      tags:
      - follow
      summary: Waits up to 30 seconds for a signal that a label of this name's zone has moved, and asks no other node.
      operationId: awaitSignal
      parameters:
      - name: after
        in: query
        description: The `cursor` of the previous answer.
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SignalJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/follows/writers/{sessionId}:
    post:
      tags:
      - follow
      summary: Takes the messages of `mesh follow` and `mesh share --watch`.
      description: They are internal, and any release may change them.
      operationId: answerWriter
      parameters:
      - name: sessionId
        in: path
        description: The id of the command's session.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/WriterMessageJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WriterMessageJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/follows/{name}:
    get:
      tags:
      - follow
      summary: Returns one follow.
      description: Its name is LABEL.ZONE.
      operationId: showFollow
      parameters:
      - name: name
        in: path
        description: The follow's name, which is `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FollowJson'
        default:
          $ref: '#/components/responses/Problem'
    put:
      tags:
      - follow
      summary: Starts following a label, or replaces the options of the follow, and responds once the label has been read.
      description: A follow keeps its `link`, `delay`, `probe` and `report` unless the request gives them, and its requirement unless `require` names another or `dropRequire` is true. The status is 409 `conflict` if the settings declare this follow.
      operationId: putFollow
      parameters:
      - name: name
        in: path
        description: The follow's name, which is `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewFollowJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/FollowJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - follow
      summary: Ends a follow, stops its site and releases its versions.
      description: The status is 409 `conflict` if the settings declare this follow, and `in-use` if a command runs it.
      operationId: stopFollow
      parameters:
      - name: name
        in: path
        description: The follow's name, which is `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/follows/{name}/check:
    post:
      tags:
      - follow
      summary: Has each site, seed and folder of this name read its label now, and retry a version that has failed.
      operationId: checkFollow
      parameters:
      - name: name
        in: path
        description: The follow's name, which is `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/follows/{name}/confirm:
    post:
      tags:
      - follow
      summary: Lets a site or seed that was restored from a backup take new versions again.
      operationId: confirmFollow
      parameters:
      - name: name
        in: path
        description: The follow's name, which is `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/gossip:
    get:
      tags:
      - mesh
      summary: Returns gossip's lanes and queues, and each peer's delay with its reason.
      operationId: showGossip
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/GossipJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/invitations:
    post:
      tags:
      - mesh
      summary: Creates an invitation to this mesh.
      operationId: makeInvitation
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/InvitationJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/invitations/accept:
    post:
      tags:
      - mesh
      summary: Joins the mesh of the node that made the invitation.
      operationId: acceptInvitation
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/InvitationJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/InvitedJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/jobs:
    get:
      tags:
      - job
      summary: Lists the watch and follow jobs that commands have reported.
      description: It needs the admin token.
      operationId: listJobs
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageJobJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/log-levels/{layer}:
    put:
      tags:
      - node
      summary: Sets the log level of one layer, or of `all`, until its service restarts.
      operationId: setLogLevel
      parameters:
      - name: layer
        in: path
        description: The layer, or `all`.
        required: true
        schema:
          type: string
          enum:
          - all
          - gateway
          - discovery
          - trust
          - routing
          - gossip
          - state
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/LogLevelJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/market:
    get:
      tags:
      - fee
      summary: Returns, for each fare, which relays accept it and what a gigabyte over three nodes costs.
      operationId: showMarket
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MarketJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/members:
    get:
      tags:
      - mesh
      summary: Lists the [members](../peers.md), and says for each whether it is linked, since when and why.
      operationId: listMembers
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageMemberJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/members/{node}/retirement:
    put:
      tags:
      - mesh
      summary: Retires a member, so that this node no longer reports it as missing.
      description: Its next link ends the retirement.
      operationId: retireMember
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - mesh
      summary: Takes a member's retirement back.
      operationId: reinstateMember
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirror/grants:
    get:
      tags:
      - mirror
      summary: 'Lists the storage that this node has granted: tickets, seeded zones and the quota for strangers.'
      operationId: listGrants
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageGrantJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirror/grants/{id}:
    put:
      tags:
      - mirror
      summary: Changes a quota.
      description: The id `open` opens the mirror to strangers.
      operationId: setQuota
      parameters:
      - name: id
        in: path
        description: The grant's id, or `open` for the quota of strangers.
        required: true
        schema:
          type: string
      - name: quotaBytes
        in: query
        description: How much may be stored.
        required: true
        schema:
          type: integer
          format: int64
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/GrantJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - mirror
      summary: Revokes a grant, so that nothing more is stored under it.
      description: Its zones stay until they expire, unless `purge=true`.
      operationId: revokeGrant
      parameters:
      - name: id
        in: path
        description: The grant's id, or `open` for the quota of strangers.
        required: true
        schema:
          type: string
      - name: purge
        in: query
        description: Whether to delete the grant's zones at once.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirror/grants/{id}/web:
    put:
      tags:
      - mirror
      summary: Sets how many bytes browsers may download from a ticket's zones in a month.
      description: With 0, browsers are not served.
      operationId: setWebBudget
      parameters:
      - name: id
        in: path
        description: The grant's id, or `open` for the quota of strangers.
        required: true
        schema:
          type: string
      - name: webBytes
        in: query
        description: How much browsers may download from the ticket's zones in a month. With 0, browsers are not served.
        required: true
        schema:
          type: integer
          format: int64
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/GrantJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirror/tickets:
    post:
      tags:
      - mirror
      summary: Creates a ticket that lets a friend store zones on this node.
      operationId: makeTicket
      parameters:
      - name: quotaBytes
        in: query
        description: How much may be stored.
        required: true
        schema:
          type: integer
          format: int64
      - name: note
        in: query
        description: A note for the operator, which the list of grants shows.
        required: false
        schema:
          type: string
          default: ''
      - name: address
        in: query
        description: The address at which others reach this node, instead of the one that the node has found.
        required: false
        schema:
          type: string
          default: ''
      - name: webBytes
        in: query
        description: How much browsers may download from the ticket's zones in a month. With 0, browsers are not served.
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TicketJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirror/zones:
    get:
      tags:
      - mirror
      summary: Lists the zones that this node stores for others.
      operationId: listMirroredZones
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageMirroredZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirror/zones/{id}:
    get:
      tags:
      - mirror
      summary: Returns one zone that this node stores for others, by name or `zoneId`.
      description: It needs the admin token.
      operationId: showMirroredZone
      parameters:
      - name: id
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MirroredZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirrors:
    get:
      tags:
      - mirror
      summary: Lists the mirrors whose tickets this node has.
      operationId: listMirrors
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageMirrorJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - mirror
      summary: Stores this node's existing and future zones on the ticket's mirror.
      operationId: useMirror
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TicketJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MirrorJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirrors/web:
    post:
      tags:
      - mirror
      summary: Asks this node's mirrors until one offers to serve browsers.
      operationId: findWebMirror
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/WebMirrorJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/mirrors/{node}:
    delete:
      tags:
      - mirror
      summary: Forgets a mirror's ticket.
      description: The mirror keeps the zones that it already has.
      operationId: forgetMirror
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/names:
    get:
      tags:
      - reader
      summary: Lists this node's local names (petnames).
      description: It needs the admin token.
      operationId: listNames
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageNameJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/names/{name}:
    put:
      tags:
      - reader
      summary: Gives a link a local name (petname).
      description: The status is 409 `name-taken` if the name already refers to another zone, unless `replace=true`.
      operationId: addName
      parameters:
      - name: name
        in: path
        description: The local name (petname).
        required: true
        schema:
          type: string
      - name: replace
        in: query
        description: Whether to replace a name that refers to another zone.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NameJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - reader
      summary: Removes a local name (petname).
      operationId: removeName
      parameters:
      - name: name
        in: path
        description: The local name (petname).
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/operator-events:
    get:
      tags:
      - event
      summary: Lists the operator events that this node has sent or received, most recently received first.
      operationId: listOperatorEvents
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageOperatorEventJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - event
      summary: Signs an operator event with this node's key, and sends it to all nodes.
      operationId: sendOperatorEvent
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewOperatorEventJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OperatorEventJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/operator-events/statement:
    post:
      tags:
      - event
      summary: Returns the line with which a capsule must begin if its [proof is to count for this event](../guides/events.md#require-a-proof).
      description: Nothing is sent.
      operationId: showEventStatement
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewOperatorEventJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EventStatementJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/overlay:
    get:
      tags:
      - overlay
      summary: Returns the state of the Tor or Anyone daemon, this node's address in that network, and the connections and services that use it.
      operationId: showOverlay
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OverlayJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/patches:
    get:
      tags:
      - capsule
      summary: Lists the patches that this node knows.
      description: The name of each gives its base, and the version its target.
      operationId: listPatches
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageCapsuleJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/patches/progress:
    get:
      tags:
      - release
      summary: Shows the progress of the patches that this node is making now.
      operationId: showPatchProgress
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PatchProgressJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/peer-names:
    get:
      tags:
      - mesh
      summary: Lists the names that the operator has given to nodes, on a single page.
      operationId: listPeerNames
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PagePeerNameJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/peer-names/{node}:
    put:
      tags:
      - mesh
      summary: Gives a node a name, which the page and `mesh` then show.
      description: No other node learns it. The status is 409 `name-taken` if another node has that name, or an address that begins like it.
      operationId: namePeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewPeerNameJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - mesh
      summary: Removes the name that the operator has given to a node.
      operationId: unnamePeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/peers:
    get:
      tags:
      - mesh
      summary: Lists the nodes that this node is connected to, knows of or has banned.
      operationId: listPeers
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PagePeerJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/peers/{node}/link:
    get:
      tags:
      - doctor
      summary: Returns whether this node is connected to another node, and if not, why.
      operationId: showLink
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LinkJson'
        default:
          $ref: '#/components/responses/Problem'
    put:
      tags:
      - mesh
      summary: Connects to the node at the given endpoint.
      description: A `GET` request shows the result.
      operationId: addPeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewLinkJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - mesh
      summary: Closes the connection.
      description: Either node may connect again.
      operationId: dropPeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/pins:
    get:
      tags:
      - mesh
      summary: Lists the post-quantum keys that this node requires from other nodes, on a single page.
      operationId: listPins
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PagePinJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/pins/{node}:
    delete:
      tags:
      - mesh
      summary: Forgets the post-quantum key of a node, which may then connect and relay with another one.
      operationId: unpinPeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/proofs:
    post:
      tags:
      - capsule
      summary: Reads and verifies a prover's files, and stores nothing.
      description: The body is a multipart form of up to 512 KiB. Give the answer's `encoded` to an upload as `proof`.
      operationId: checkProof
      requestBody:
        content:
          multipart/form-data:
            schema:
              $ref: '#/components/schemas/ProofFields'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckedProofJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/publish-tokens:
    get:
      tags:
      - token
      summary: Lists the publish and manager tokens without their secrets, on a single page.
      description: It needs the admin token.
      operationId: listPublishTokens
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PagePublishTokenJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - token
      summary: Creates a token that can only publish under `label`, which is written `LABEL.ZONE`, undo its own release, and read that label's status.
      description: With `scope=download`, the token can only read the follow of that label, and the content of its release. With `scope=manager` and no label, it creates [a capsule manager's token](rest.md#authentication). Only this response contains the secret.
      operationId: createPublishToken
      parameters:
      - name: label
        in: query
        description: The label, as `LABEL.ZONE`. A publish token needs it, and a manager token has none.
        required: false
        schema:
          type: string
          default: ''
      - name: description
        in: query
        description: A note for the operator, which the list of tokens shows.
        required: false
        schema:
          type: string
          default: ''
      - name: scope
        in: query
        description: Which [calls](rest.md#authentication) the token allows.
        required: false
        schema:
          type: string
          default: publish
          enum:
          - publish
          - manager
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CreatedTokenJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/publish-tokens/{tokenId}:
    delete:
      tags:
      - token
      summary: Revokes a publish or manager token, and ends its running requests.
      operationId: revokePublishToken
      parameters:
      - name: tokenId
        in: path
        description: The token's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/qr-codes:
    post:
      tags:
      - mesh
      summary: Encodes ASCII text, such as a link, as a QR code.
      operationId: makeQrCode
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewQrCodeJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/QrCodeJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/radio:
    get:
      tags:
      - radio
      summary: Returns the radio ports with their airtime, the stations heard, the objects that have been or are being received, and the broadcasts.
      operationId: showRadio
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RadioJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/radio/broadcasts/{what}:
    post:
      tags:
      - radio
      summary: Broadcasts a stored capsule, or the node `records`, on a radio port.
      operationId: startBroadcast
      parameters:
      - name: what
        in: path
        description: A capsule's id, or `records`.
        required: true
        schema:
          type: string
      - name: port
        in: query
        description: The name of the radio port.
        required: true
        schema:
          type: string
      - name: seconds
        in: query
        description: For how long to broadcast, at most 30 days.
        required: false
        schema:
          type: integer
          format: int32
          default: 3600
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/BroadcastJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - radio
      summary: Stops the broadcast on all ports.
      operationId: endBroadcast
      parameters:
      - name: what
        in: path
        description: A capsule's id, or `records`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/radio/frames:
    post:
      tags:
      - radio
      summary: Accepts a file of frames, or the texts of its QR codes, of at most 24 MiB.
      description: Incomplete objects are kept, so that later files can complete them.
      operationId: receiveFrames
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceivedJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/radio/frames/{what}:
    post:
      tags:
      - radio
      summary: Returns a stored capsule, the node `records` or a new `invitation` as a [file of frames](../spec/air.md#files).
      operationId: makeFrames
      parameters:
      - name: what
        in: path
        description: A capsule's id, `records` or `invitation`.
        required: true
        schema:
          type: string
      - name: frameBytes
        in: query
        description: The size of each frame, from 200 to 1464.
        required: false
        schema:
          type: integer
          format: int32
          default: 1464
      - name: extraPercent
        in: query
        description: How many redundant symbols to add, from 0 to 400.
        required: false
        schema:
          type: integer
          format: int32
          default: 20
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/radio/ports:
    post:
      tags:
      - radio
      summary: Listens for a satellite receiver's datagrams at an address such as `udp:239.0.0.2:4433`, until the node stops.
      operationId: openReceiver
      parameters:
      - name: address
        in: query
        description: The address at which the receiver's datagrams arrive.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RadioPortJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads:
    post:
      tags:
      - reader
      summary: Looks up a link or name without leaving a public trace.
      operationId: openRead
      parameters:
      - name: stale
        in: query
        description: Whether to accept an expired version.
        required: false
        schema:
          type: boolean
          default: false
      - name: whole
        in: query
        description: Whether to fetch the entire zone first, so that no mirror sees which part is read.
        required: false
        schema:
          type: boolean
          default: false
      - name: direct
        in: query
        description: True reads from one mirror without relays, so that it sees this node. False overrides the remembered choice. True cannot be combined with `whole`.
        required: false
        schema:
          type: boolean
      - name: follow
        in: query
        description: Whether the zone will be read repeatedly, so that its circuits use vanguards (fixed middle relays).
        required: false
        schema:
          type: boolean
          default: false
      - name: recheck
        in: query
        description: Works like `follow`, but accepts a single node's answer that nothing has changed.
        required: false
        schema:
          type: boolean
          default: false
      - name: listed
        in: query
        description: Works like `follow`, for a follow that names its node. With too few relays, the lookup takes a shorter path.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReadJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/join:
    post:
      tags:
      - reader
      summary: Connects to the nodes that a link names, which thereby learn this node's identity and address.
      description: '`mesh get` uses a temporary node for this.'
      operationId: joinByLink
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}:
    get:
      tags:
      - reader
      summary: Returns the progress of the read, and the reason if a download failed.
      description: It needs the admin token.
      operationId: showRead
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReadJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/archive:
    get:
      tags:
      - reader
      summary: Returns the files as a tar archive.
      description: It needs the admin token.
      operationId: readArchive
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      - name: from
        in: query
        description: How many entries to skip.
        required: false
        schema:
          type: integer
          format: int32
          default: 0
      - name: offset
        in: query
        description: How many bytes of the next entry to skip.
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - reader
      summary: Works like GET, but returns only the entries whose bits are set in the body.
      description: Entry n is bit n % 8 of byte n / 8, and `from` counts only the selected entries.
      operationId: readPart
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      - name: from
        in: query
        description: How many entries to skip.
        required: false
        schema:
          type: integer
          format: int32
          default: 0
      - name: offset
        in: query
        description: How many bytes of the next entry to skip.
        required: false
        schema:
          type: integer
          format: int64
          default: 0
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/content:
    get:
      tags:
      - reader
      summary: Returns the content of a file.
      description: With the `Range` header, only that range is fetched. It needs the admin token.
      operationId: readFile
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      - name: Range
        in: header
        description: The range of bytes to return. The status is then 206, or 416 `bad-range`.
        required: false
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/download:
    get:
      tags:
      - reader
      summary: Returns the file, or the folder as a ZIP archive, as an attachment with the given name.
      description: It first repeats the lookup, unless that is less than two seconds old. The status is 409 `version-changed` if the owner has replaced the files since then. It needs the admin token.
      operationId: startDownload
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      - name: name
        in: query
        description: The name of the attachment.
        required: false
        schema:
          type: string
          default: files
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - reader
      summary: Cancels the download, and refuses it for this read from now on.
      operationId: cancelDownload
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/entries:
    get:
      tags:
      - reader
      summary: Streams the archive's entries without their content, as one JSON array of EntryJson.
      description: It needs the admin token.
      operationId: listEntries
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/progress:
    get:
      tags:
      - reader
      summary: Returns the progress of the download.
      description: It needs the admin token.
      operationId: showDownload
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/DownloadJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/route:
    get:
      tags:
      - reader
      summary: Returns the route that the read's files take, and what limits their speed.
      description: It needs the admin token.
      operationId: showReadRoute
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RouteJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/reads/{id}/wait:
    post:
      tags:
      - reader
      summary: Waits up to 30 seconds for a later version.
      operationId: awaitNews
      parameters:
      - name: id
        in: path
        description: The `readId` from `POST /reads`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewsJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/realm:
    get:
      tags:
      - mesh
      summary: Returns whether the mesh is closed, and the fingerprints of the realm keys that this node and each other member accept.
      operationId: showRealm
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RealmJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts:
    get:
      tags:
      - receipt
      summary: Lists the receipts that this node has stored, or only those about one capsule.
      operationId: listReceipts
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      - name: capsule
        in: query
        description: Lists only the receipts about the capsule with this id.
        required: false
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageReceiptJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - receipt
      summary: Creates a receipt for [something that this node did](../spec/proofs.md#what-an-honest-node-attests).
      description: It is anonymous if the node is in a ring, except that a receipt for publishing its own capsule, or one with evidence, names the node. A receipt that cannot be anonymous just now is refused with 429 and `Retry-After`, unless `anonymous` is false. The response comes once the receipt is on disk, and the receipt is then sent to all nodes.
      operationId: makeReceipt
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewReceiptJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MadeReceiptJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/import:
    post:
      tags:
      - receipt
      summary: Verifies and stores a receipt from outside the mesh, and sends it to all nodes.
      description: If it is refused, the status is 409 `receipt-invalid` and the response gives the reason.
      operationId: importReceipt
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EncodedJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceiptJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/verify:
    post:
      tags:
      - receipt
      summary: Verifies a receipt without storing it.
      operationId: verifyReceipt
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/EncodedJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VerdictJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/{id}:
    get:
      tags:
      - receipt
      summary: Returns one receipt, with an explanation of what it proves and what it does not.
      operationId: showReceipt
      parameters:
      - name: id
        in: path
        description: The receipt's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceiptJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/{id}/evidence:
    get:
      tags:
      - capsule
      summary: Returns the capsule that a receipt names as evidence, but only if its proof is valid and [bound to this receipt](../spec/host-runs.md#evidence).
      operationId: showEvidence
      parameters:
      - name: id
        in: path
        description: The receipt's id.
        required: true
        schema:
          type: string
      - name: fetch
        in: query
        description: Whether to ask other nodes for a proof that this node lacks. It needs the admin token or a manager token.
        required: false
        schema:
          type: boolean
          default: false
      - name: require
        in: query
        description: A key or program that must [prove the capsule](../spec/attached-proofs.md#requirements). Repeat it to accept any of several.
        required: false
        schema:
          type: array
          items:
            type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CapsuleJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/{id}/export:
    get:
      tags:
      - receipt
      summary: Returns a stored receipt with its ring, which `mesh receipt verify` can check without a node.
      operationId: exportReceipt
      parameters:
      - name: id
        in: path
        description: The receipt's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/EncodedJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/{id}/rerun:
    post:
      tags:
      - run
      summary: Repeats the run that an `executed` receipt names, and compares the results.
      description: This may take minutes.
      operationId: checkReceipt
      parameters:
      - name: id
        in: path
        description: The receipt's id.
        required: true
        schema:
          type: string
      - name: allow
        in: query
        description: A system without a sandbox needs the value `unconfined`.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RerunJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/receipts/{id}/verification:
    get:
      tags:
      - receipt
      summary: Returns how gossip verified the receipt on this node.
      description: The node remembers this for the last 256 valid and the last 256 refused receipts.
      operationId: showVerification
      parameters:
      - name: id
        in: path
        description: The receipt's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/VerificationJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/release-files:
    post:
      tags:
      - release
      summary: Stores a [release file](../spec/release-files.md), and has the follows of this node and of its neighbours read its label.
      description: The body is streamed and may have any length.
      operationId: receiveReleaseFile
      parameters:
      - name: listed
        in: query
        description: Whether the node offers the release to other nodes. By default it does, unless that would give a hidden follow away.
        required: false
        schema:
          type: boolean
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseFileJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/release-files/{what}:
    get:
      tags:
      - release
      summary: Returns a label's release, or a capsule of any size, as a [release file](../spec/release-files.md).
      description: It needs the admin token.
      operationId: writeReleaseFile
      parameters:
      - name: what
        in: path
        description: A label such as `stable.shop`, or the id of a public capsule.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rings:
    get:
      tags:
      - trust
      summary: Lists the rings that this node accepts, on a single page.
      operationId: listRings
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageRingJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts:
    get:
      tags:
      - release
      summary: Lists this node's labels that have had a release, each with its newest revision.
      description: It needs the admin token.
      operationId: listRollouts
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageRolloutJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/accept:
    post:
      tags:
      - follow
      summary: Changes the list of the nodes whose reports count for LABEL.ZONE, and returns it.
      description: Without a list, every holder of the link counts in a closed mesh. In an open mesh, the servers of the first complete rollout count for a private label, and nobody counts for a public one.
      operationId: acceptNodes
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/AcceptNodesJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/AcceptedNodesJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/approval-requests:
    post:
      tags:
      - release
      summary: Returns what a request for approval must name.
      description: The zone is created if its name is new.
      operationId: beginApproval
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ApprovalBasisJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/approvals:
    post:
      tags:
      - release
      summary: Verifies approvals before an upload, and publishes their encrypted capsule.
      description: It does not move the label.
      operationId: stageApprovals
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      - name: public
        in: query
        description: The value of `public` that the upload will have.
        required: false
        schema:
          type: boolean
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ApprovalsJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ApprovalJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/begin:
    post:
      tags:
      - release
      summary: Begins a publish under a label.
      description: The ticket orders it among the label's other changes.
      operationId: beginPublish
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PublishTicketJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/candidates/{capsuleId}:
    put:
      tags:
      - follow
      summary: Asks the label's seeds to fetch a capsule before the label moves, and says which other nodes serve it.
      description: The zone is created if its name is new. Repeat the call every second or two.
      operationId: proposeCandidate
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      - name: capsuleId
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CandidateJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/capsules:
    post:
      tags:
      - release
      summary: Publishes a capsule for a label as `POST /capsules` does, but does not move the label.
      description: If the upload is identical to the label's current capsule, the answer names that one.
      operationId: uploadRelease
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      - name: capsuleName
        in: query
        description: The capsule's name, of at most 128 bytes of printable UTF-8.
        required: true
        schema:
          type: string
      - name: version
        in: query
        description: The capsule's version, of at most 64 bytes.
        required: true
        schema:
          type: string
      - name: dataShards
        in: query
        description: The number of data shards in a generation. Two parity shards are added.
        required: false
        schema:
          type: integer
          format: int32
          default: 4
          enum:
          - 4
          - 6
      - name: proof
        in: query
        description: A proof to attach, in its compact encoding in base64url. `POST /proofs` returns it, and `mesh capsule publish FILE --proof … --dry-run --json` prints it.
        required: false
        schema:
          type: string
      - name: ticket
        in: query
        description: The ticket from `POST /rollouts/{name}/begin`.
        required: false
        schema:
          type: integer
          format: int64
      - name: base
        in: query
        description: The id of an earlier upload of this label. The body then consists of pieces that copy from it or have new bytes, and `length` is required.
        required: false
        schema:
          type: string
      - name: length
        in: query
        description: With `base`, the size of the whole capsule.
        required: false
        schema:
          type: integer
          format: int64
      - name: public
        in: query
        description: Whether every node may read the capsule. In an open mesh it is otherwise private to the holders of the zone's link.
        required: false
        schema:
          type: boolean
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/UploadedJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/check:
    post:
      tags:
      - release
      summary: Checks a release before its upload.
      description: If room is short, the node deletes the releases that this one would prune.
      operationId: checkRelease
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PlannedReleaseJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/forget:
    post:
      tags:
      - follow
      summary: Removes retired servers from the status of LABEL.ZONE until they report again.
      operationId: forgetServers
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ForgetServersJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ForgottenServersJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/history:
    get:
      tags:
      - release
      summary: Lists the revisions of a label, beginning with the oldest.
      operationId: showReleases
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReleaseHistoryJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/patches:
    post:
      tags:
      - release
      summary: Works for about a second on the patches of an uploaded release, and does not move the label.
      description: Repeat it until it is finished.
      operationId: preparePatches
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      - name: updateOnly
        in: query
        description: Whether a small update is enough. The compressed copy then follows the move.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewReleaseJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PatchProgressJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/promote:
    post:
      tags:
      - release
      summary: Points a label at the capsule that the label `from` names, unless that release has failed or was undone.
      description: The status is 409 `rollout-incomplete` while servers that report on `from` have not tried the release, unless `ifComplete` is false.
      operationId: promoteRelease
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/PromotionJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LabelMoveJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/proofs:
    post:
      tags:
      - capsule
      summary: Works like `POST /proofs`, and is allowed for the label's publish token.
      operationId: checkReleaseProof
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          multipart/form-data:
            schema:
              $ref: '#/components/schemas/ProofFields'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CheckedProofJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/releases:
    post:
      tags:
      - release
      summary: Points a label at a capsule that was uploaded for it.
      description: The zone is created if its name is new.
      operationId: addRelease
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewReleaseJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LabelMoveJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/status:
    get:
      tags:
      - follow
      summary: Collects the reports of the servers that follow LABEL.ZONE.
      description: The state is `complete` if at least `expect` servers on `machines` nodes report, and all of them run the label's capsule.
      operationId: showRolloutStatus
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      - name: expect
        in: query
        description: How many servers must report.
        required: false
        schema:
          type: integer
          format: int32
          default: 1
      - name: machines
        in: query
        description: On how many nodes those servers must be.
        required: false
        schema:
          type: integer
          format: int32
          default: 1
      - name: wait
        in: query
        description: A random text. If the calls repeat it, each lasting follow must also confirm its state with a fresh report.
        required: false
        schema:
          type: string
      - name: hold
        in: query
        description: Whether the node first waits up to two seconds for a new report.
        required: false
        schema:
          type: boolean
          default: false
      - name: peek
        in: query
        description: Whether to leave the outcome out of the label's history.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RolloutStatusJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/rollouts/{name}/undo:
    post:
      tags:
      - release
      summary: Points a label back at its previous release, at the last one that has completed, or at another one of its history.
      description: Only a target can be a release that has failed. Repeating the call changes nothing.
      operationId: undoRelease
      parameters:
      - name: name
        in: path
        description: The label, as `LABEL.ZONE`.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/UndoJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/LabelMoveJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runs:
    get:
      tags:
      - run
      summary: Lists the recent runs, newest first, on a single page.
      operationId: listRuns
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageRunJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runs/{id}:
    get:
      tags:
      - run
      summary: Returns one run.
      operationId: showRun
      parameters:
      - name: id
        in: path
        description: The run's id.
        required: true
        schema:
          type: string
      - name: wait
        in: query
        description: Whether the node first waits up to 10 seconds for the run to end.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - run
      summary: Stops the run, and any other run of the same program.
      operationId: stopRun
      parameters:
      - name: id
        in: path
        description: The run's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runs/{id}/files:
    get:
      tags:
      - run
      summary: Returns the files that the run left in /out, as a ZIP archive.
      description: The status is 409 `still-running` until the run ends.
      operationId: readRunFiles
      parameters:
      - name: id
        in: path
        description: The run's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runs/{id}/output:
    get:
      tags:
      - run
      summary: Returns the run's standard output, or its standard error with `errors=true`.
      description: The status is 409 `still-running` until the run ends.
      operationId: readRunOutput
      parameters:
      - name: id
        in: path
        description: The run's id.
        required: true
        schema:
          type: string
      - name: errors
        in: query
        description: Whether to return standard error instead of standard output.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runs/{id}/receipt:
    post:
      tags:
      - run
      summary: Publishes the run's record, including its arguments, environment, input and input files, and creates a receipt for it.
      description: The receipt's `capsuleId` identifies the record.
      operationId: attestRun
      parameters:
      - name: id
        in: path
        description: The run's id.
        required: true
        schema:
          type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ReceiptJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runtime/capsules:
    get:
      tags:
      - state
      summary: Lists the capsules that this node runs, and those that an external runtime has reported.
      description: A page has 200 items by default.
      operationId: listRunning
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 200
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageRunningJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runtime/capsules/{id}:
    get:
      tags:
      - state
      summary: Returns one running capsule, or 404 `not-running`.
      operationId: showRunning
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RunningJson'
        default:
          $ref: '#/components/responses/Problem'
    put:
      tags:
      - state
      summary: Records that an external runtime is running this capsule.
      description: The host can then attest the run with a receipt of the kind `host-run`.
      operationId: reportRunning
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RunningReport'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - state
      summary: Stops the capsule, or removes the report that it is running.
      description: A manager token can only remove a report.
      operationId: removeRunning
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runtime/capsules/{id}/logs:
    get:
      tags:
      - state
      summary: Returns what a served capsule wrote to standard error, and why requests failed.
      description: At most the last MiB is returned.
      operationId: readCapsuleLog
      parameters:
      - name: id
        in: path
        description: The capsule's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/runtime/site-names:
    put:
      tags:
      - state
      summary: Reserves a capsule name for the site in a local folder, which is identified by the SHA-256 of its path.
      description: The status is 409 if another folder has the name, unless `replace` is set.
      operationId: claimSiteName
      parameters:
      - name: name
        in: query
        description: The capsule name to reserve.
        required: true
        schema:
          type: string
      - name: folder
        in: query
        description: The SHA-256 of the folder's path, as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      - name: replace
        in: query
        description: Whether to take the name from another folder.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/seeds:
    post:
      tags:
      - mirror
      summary: Fetches a zone, and serves it and its later versions publicly from this node.
      operationId: seedZone
      parameters:
      - name: quotaBytes
        in: query
        description: How much may be stored.
        required: false
        schema:
          type: integer
          format: int64
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '202':
          description: Accepted
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/MirroredZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/seeds/remove:
    post:
      tags:
      - mirror
      summary: Deletes a seeded zone.
      operationId: stopSeeding
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/selections:
    post:
      tags:
      - owner
      summary: Returns which of up to 4,096 entries of a tar archive `mesh share` would leave out, and stores nothing.
      description: The first 64 KiB of each file are enough. The .meshignore and .gitignore files must be complete and come first, those of outer folders before those of inner ones. If a folder is left out, so is everything in it. The form-encoded header `Mesh-Title` names the folder that contains the entries.
      operationId: selectFiles
      parameters:
      - name: includeSecrets
        in: query
        description: Whether to include files that usually contain secrets, as `--include-secrets` does.
        required: false
        schema:
          type: boolean
          default: false
      - name: release
        in: query
        description: Whether the files are for a capsule, in which builds that Git ignores are included.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SelectionJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/services:
    get:
      tags:
      - service
      summary: Lists the services that this node exposes, and the SOCKS address through which programs reach other nodes' services.
      operationId: listServices
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServicesJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - service
      summary: Makes 127.0.0.1:`targetPort` reachable in the mesh as `port` (80 by default).
      description: Only the given `clients` can reach it, or everyone if none are given. A hidden address is refused if the mesh cannot hide its host, unless `reducedAnonymity` is true.
      operationId: exposeService
      parameters:
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewServiceJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/services/client-keys/{address}:
    get:
      tags:
      - service
      summary: Returns the key that the owner of that service needs to give this node access.
      operationId: showClientKey
      parameters:
      - name: address
        in: path
        description: The service's address.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ClientKeyJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/services/{id}:
    delete:
      tags:
      - service
      summary: Stops exposing the service.
      operationId: removeService
      parameters:
      - name: id
        in: path
        description: The service's id.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/services/{id}/clients:
    put:
      tags:
      - service
      summary: Sets which clients may find the service from now on.
      description: An empty list opens it to everyone.
      operationId: changeClients
      parameters:
      - name: id
        in: path
        description: The service's id.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/ClientsJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/services/{id}/confirm:
    post:
      tags:
      - service
      summary: Serves a service again that was restored from a backup.
      operationId: confirmService
      parameters:
      - name: id
        in: path
        description: The service's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ServiceJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/services/{id}/overlay:
    put:
      tags:
      - overlay
      summary: Also gives an exposed service an address in Tor or Anyone, for as long as the service is open to everyone.
      operationId: exposeOverOverlay
      parameters:
      - name: id
        in: path
        description: The service's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/OverlayServiceJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/settings:
    get:
      tags:
      - node
      summary: Lists the settings that the node's services were given, on a single page.
      description: All other settings have their defaults. A service that does not answer is left out.
      operationId: listSettings
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageSettingJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/settings/check:
    post:
      tags:
      - node
      summary: Has every service read its settings as its next start would, with the given changes.
      description: Nothing is applied.
      operationId: checkSettings
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SettingChangesJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SettingsVerdictJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/shares/{id}:
    put:
      tags:
      - owner
      summary: Sets what a zone will remember if the share whose `Mesh-Share` header has this id succeeds.
      description: Call it before that share.
      operationId: describeShare
      parameters:
      - name: id
        in: path
        description: The id in the share's `Mesh-Share` header.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SourceJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/shares/{id}/cancel:
    post:
      tags:
      - owner
      summary: Cancels the share, unless a mirror may already have all of it.
      description: Closing the share's connection before its response has the same effect.
      operationId: cancelShare
      parameters:
      - name: id
        in: path
        description: The id in the share's `Mesh-Share` header.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/CancellationJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/sites:
    post:
      tags:
      - browser
      summary: Looks up a link, name, capsule id or service address, and returns the URL at which a browser on the node's machine can open it.
      description: The target `follow:LABEL.ZONE` opens whichever release that follow runs.
      operationId: openSite
      parameters:
      - name: stale
        in: query
        description: Whether to accept an expired version.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SiteJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/sources/{name}:
    get:
      tags:
      - owner
      summary: Returns the paths and exclusions that are remembered for a name.
      description: It needs the admin token.
      operationId: showSource
      parameters:
      - name: name
        in: path
        description: The zone's name.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/SourceJson'
        default:
          $ref: '#/components/responses/Problem'
    put:
      tags:
      - owner
      summary: Replaces the remembered paths and exclusions, starting with the next version.
      operationId: setSource
      parameters:
      - name: name
        in: path
        description: The zone's name.
        required: true
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/SourceJson'
        required: true
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/state:
    get:
      tags:
      - state
      summary: Returns the Merkle roots of this node's state, and which peers have the same roots.
      operationId: showRoots
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RootsJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/status:
    get:
      tags:
      - mesh
      summary: Returns the status of the whole node.
      description: It waits up to one second for a layer that is down, and ten seconds for a busy one.
      operationId: showStatus
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StatusJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/storage:
    get:
      tags:
      - capsule
      summary: Returns how much disk space capsules use, and how much they may use.
      operationId: showStorage
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/StorageJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/storage/room:
    post:
      tags:
      - capsule
      summary: Checks before an upload whether a capsule of this size fits the size limit, the quota and the disk.
      description: It evicts the capsules that publishing would evict, but reserves no space.
      operationId: makeRoom
      parameters:
      - name: bytes
        in: query
        description: The capsule's size.
        required: true
        schema:
          type: integer
          format: int64
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/tokens/{kind}/replace:
    post:
      tags:
      - node
      summary: Replaces the token of the kind `admin` or `read`, and ends the old token's running requests.
      description: The status is 409 `needs-setting` for a token that a file supplies.
      operationId: replaceToken
      parameters:
      - name: kind
        in: path
        description: The token to replace.
        required: true
        schema:
          type: string
          enum:
          - admin
          - read
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/NewTokenJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/topology:
    get:
      tags:
      - mesh
      summary: Returns the map of the network that the web page draws.
      description: Unavailable information is left out and causes no error.
      operationId: showTopology
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TopologyJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/traffic:
    get:
      tags:
      - node
      summary: Lists the byte counts of the last hour at intervals of 5 seconds, on a single page.
      operationId: showTraffic
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageTrafficJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/transfers:
    get:
      tags:
      - capsule
      summary: Lists the fetches, newest first.
      operationId: listTransfers
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageTransferJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/transfers/{id}:
    get:
      tags:
      - capsule
      summary: Returns one fetch.
      operationId: showTransfer
      parameters:
      - name: id
        in: path
        description: The transfer's id.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/TransferJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/trust:
    get:
      tags:
      - trust
      summary: Lists how much this node trusts other nodes.
      operationId: listScores
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageScoreJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/trust/{node}:
    get:
      tags:
      - trust
      summary: Returns the trust score of one node, with its classes of evidence, its reasons and the number of issuers.
      operationId: explainScore
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ExplanationJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/trust/{node}/reports:
    post:
      tags:
      - trust
      summary: '[Reports](../spec/trust.md#bans-and-reports) that a node has misbehaved, which lowers its trust on this node only.'
      description: Three reports make it distrusted.
      operationId: reportPeer
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/NewPeerReportJson'
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ExplanationJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - trust
      summary: Takes back all reports of a node.
      operationId: withdrawPeerReports
      parameters:
      - name: node
        in: path
        description: The node's onion address, or its id as 64 hexadecimal digits.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones:
    get:
      tags:
      - owner
      summary: Lists the zones that this node owns.
      description: It needs the admin token.
      operationId: listZones
      parameters:
      - name: limit
        in: query
        description: The largest number of items on the page, from 1 to 200.
        required: false
        schema:
          type: integer
          format: int32
          default: 50
      - name: cursor
        in: query
        description: The `nextCursor` of the previous page.
        required: false
        schema:
          type: string
          default: ''
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/PageZoneJson'
        default:
          $ref: '#/components/responses/Problem'
    post:
      tags:
      - owner
      summary: Shares a tar archive made by GNU `tar --sort=name`.
      description: It responds once mirrors have the files. The form-encoded header `Mesh-Title` names the files in this node's list. The form-encoded header `Mesh-Folder-Name` is the folder's name that readers see. An update without it keeps the previous name, unless it is `fresh`. Without a `Content-Length`, give the size of the files in the header `Mesh-Size`, so that later edits upload little.
      operationId: shareFiles
      parameters:
      - name: name
        in: query
        description: The name of the zone to create or update.
        required: false
        schema:
          type: string
      - name: seconds
        in: query
        description: The lifetime, of up to 90 days.
        required: false
        schema:
          type: integer
          format: int64
      - name: copies
        in: query
        description: How many mirrors should have the zone, from 0 to 16.
        required: false
        schema:
          type: integer
          format: int32
      - name: single
        in: query
        description: Whether to share the archive's only file as a file.
        required: false
        schema:
          type: boolean
          default: false
      - name: fresh
        in: query
        description: Whether to turn off compression and reuse.
        required: false
        schema:
          type: boolean
          default: false
      - name: background
        in: query
        description: Whether to respond once the files are on this node's disk, instead of waiting for mirrors.
        required: false
        schema:
          type: boolean
          default: false
      - name: force
        in: query
        description: Whether to allow an update that removes nearly everything.
        required: false
        schema:
          type: boolean
          default: false
      - name: overwrite
        in: query
        description: Whether to go ahead although the newest version was written on another machine.
        required: false
        schema:
          type: boolean
          default: false
      - name: base
        in: query
        description: The version [from which the archive keeps files](sharing.md#over-rest).
        required: false
        schema:
          type: string
      - name: direct
        in: query
        description: True uploads to invited mirrors without relays, so that they see this node. False overrides the remembered choice.
        required: false
        schema:
          type: boolean
      - name: mirrors
        in: query
        description: The only invited mirrors that a new zone uses, separated by commas. With `open`, it uses none of them.
        required: false
        schema:
          type: string
      - name: Idempotency-Key
        in: header
        description: A retry with the same key gets the first answer, and does nothing again.
        required: false
        schema:
          type: string
      requestBody:
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
        required: true
      responses:
        '201':
          description: Created
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/find:
    post:
      tags:
      - owner
      summary: Finds one of this node's zones by link, name or `zoneId`.
      operationId: findZone
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/recover:
    post:
      tags:
      - owner
      summary: After a backup has been restored, gets from the invited mirrors the keys of named zones that were created after that backup.
      operationId: recoverKeys
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RecoveryJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}:
    get:
      tags:
      - owner
      summary: Returns one of this node's zones, by name or `zoneId`.
      description: It needs the admin token.
      operationId: showZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/adopt:
    post:
      tags:
      - owner
      summary: Fetches a version that was written on another machine, and bases later updates on it.
      operationId: adoptZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/combine:
    post:
      tags:
      - owner
      summary: Allows shared files and releases in one zone, whose link then opens both.
      description: Without this, a zone that has only one kind refuses the other with status 409.
      operationId: combineZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/history:
    get:
      tags:
      - owner
      summary: Lists the versions that can be restored.
      description: It needs the admin token.
      operationId: showHistory
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/HistoryJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/history/{version}/restore:
    post:
      tags:
      - owner
      summary: Shares the files of that version again.
      operationId: restoreVersion
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      - name: version
        in: path
        description: A version that the zone's history lists.
        required: true
        schema:
          type: string
      - name: overwrite
        in: query
        description: Whether to go ahead although the newest version was written on another machine.
        required: false
        schema:
          type: boolean
          default: false
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/invite:
    post:
      tags:
      - owner
      summary: Returns the zone with a link that works outside this mesh.
      description: The link contains the addresses of this node's peers, or this node's own address, which identifies it.
      operationId: inviteToZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/labels/{label}:
    put:
      tags:
      - owner
      summary: Points a label to a zone, capsule, service or node.
      description: The zone is created if its name is new. A capsule may be given by its short id.
      operationId: setLabel
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      - name: label
        in: path
        description: The label's name within the zone.
        required: true
        schema:
          type: string
      - name: allowMissing
        in: query
        description: Whether to accept a capsule that the node does not know.
        required: false
        schema:
          type: boolean
          default: false
      - name: allowShrink
        in: query
        description: Whether to accept a capsule that has lost most of its files.
        required: false
        schema:
          type: boolean
          default: false
      - name: noPatches
        in: query
        description: Whether to move the label without making patches.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/TargetJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - owner
      summary: Removes a label.
      operationId: removeLabel
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      - name: label
        in: path
        description: The label's name within the zone.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/renew:
    post:
      tags:
      - owner
      summary: Makes the current version last longer.
      operationId: renewZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      - name: seconds
        in: query
        description: The lifetime from now on. The default is the previous lifetime.
        required: false
        schema:
          type: integer
          format: int64
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/root:
    post:
      tags:
      - owner
      summary: Returns the zone's unencrypted root key, which should be kept offline.
      operationId: exportRootKey
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RootKeyJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - owner
      summary: Deletes this node's copy of the root key.
      operationId: forgetRootKey
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/rotate:
    post:
      tags:
      - owner
      summary: Replaces the working key.
      description: With a new name, this node takes the zone over.
      operationId: rotateZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      - name: adopt
        in: query
        description: Whether to keep a newest version that was written on another machine.
        required: false
        schema:
          type: boolean
          default: false
      - name: overwrite
        in: query
        description: Whether to publish what this node wrote last, if the newest version was written on another machine. It cannot be combined with `adopt`.
        required: false
        schema:
          type: boolean
          default: false
      requestBody:
        content:
          application/json:
            schema:
              $ref: '#/components/schemas/RootKeyJson'
        required: true
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/route:
    get:
      tags:
      - owner
      summary: Returns the route of the zone's latest upload, and what limits its speed.
      description: It needs the admin token.
      operationId: showZoneRoute
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/RouteJson'
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/web:
    put:
      tags:
      - owner
      summary: Asks a mirror to serve the zone to browsers.
      description: The zone's link then begins with that mirror's https address.
      operationId: enableWebLink
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
    delete:
      tags:
      - owner
      summary: Stops serving the zone to browsers.
      description: Nodes can still read it.
      operationId: disableWebLink
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '204':
          description: No Content
        default:
          $ref: '#/components/responses/Problem'
  /api/v1/zones/{zone}/withdraw:
    post:
      tags:
      - owner
      summary: Ends the link, tells the mirrors to delete the files, and ends the serving of the zone's releases.
      operationId: withdrawZone
      parameters:
      - name: zone
        in: path
        description: The zone's name or `zoneId`.
        required: true
        schema:
          type: string
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/ZoneJson'
        default:
          $ref: '#/components/responses/Problem'
components:
  schemas:
    AcceptNodesJson:
      type: object
      description: A change to the list of the nodes whose reports count for a label.
      properties:
        add:
          type: array
          description: The nodes to add. Each is a node's address, or the name, id or short address of a server that has reported.
          items:
            type: string
        remove:
          type: array
          description: The nodes to remove, in the same forms.
          items:
            type: string
        anybody:
          type:
          - boolean
          - 'null'
          description: True ends the list, so that every holder of the link counts again. It cannot be combined with `add` or `remove`.
    AcceptedNodesJson:
      type: object
      description: The nodes whose reports count for a label.
      properties:
        nodes:
          type: array
          description: The addresses of those nodes.
          items:
            type: string
        anybody:
          type: boolean
          description: Whether there is no list, so that every holder of the link counts.
      required:
      - anybody
      - nodes
    AccountJson:
      type: object
      description: The fee account with one peer, in units.
      properties:
        peer:
          type: string
          description: The peer's address.
        balance:
          type: integer
          format: int64
          description: The balance, which is positive if the peer owes this node.
        uncovered:
          type: integer
          format: int64
          description: The units that this node has counted, but that no cheque from the peer covers yet.
        locked:
          type: integer
          format: int64
          description: The units in pending clearing loops.
        creditGiven:
          type: integer
          format: int64
          description: How much the peer may owe this node.
        creditGot:
          type: integer
          format: int64
          description: How much this node may owe the peer.
        linked:
          type: boolean
          description: Whether this node is connected to that node.
      required:
      - balance
      - creditGiven
      - creditGot
      - linked
      - locked
      - peer
      - uncovered
    AirObjectJson:
      type: object
      description: An object that is being received by radio or from a file, or was received.
      properties:
        id:
          type: string
          description: The object's id.
        kind:
          type: string
          description: What the object contains.
          enum:
          - capsule
          - records
          - invitation
        length:
          type: integer
          format: int32
          description: The object's size in bytes.
        symbols:
          type: integer
          format: int32
          description: How many symbols have arrived.
        symbolsNeeded:
          type: integer
          format: int32
          description: How many symbols a receiver needs to decode the object.
        state:
          type: string
          description: Whether the object is still incomplete, or was accepted or refused.
          enum:
          - receiving
          - taken
          - refused
        sentence:
          type: string
          description: The outcome, for people.
        capsuleId:
          type: string
          description: The id of a capsule that was taken, and otherwise empty.
      required:
      - capsuleId
      - id
      - kind
      - length
      - sentence
      - state
      - symbols
      - symbolsNeeded
    ApprovalBasisJson:
      type: object
      description: What a request for approval must take from the publisher's node.
      properties:
        zoneId:
          type: string
          description: The zone's id, which is a hash and gives no access.
        zoneCreated:
          type: boolean
          description: Whether the zone was created for this request.
        requestedAtMillis:
          type: integer
          format: int64
          description: The node's time, which orders the label's approvals.
        capsuleName:
          type:
          - string
          - 'null'
          description: The name of the label's latest capsule, which the next one should keep. It is null if there is none.
        policy:
          type:
          - string
          - 'null'
          description: The policy of the label's present approvals, which the next ones must use or succeed. It is null if there are none.
      required:
      - requestedAtMillis
      - zoneCreated
      - zoneId
    ApprovalJson:
      type: object
      description: What enough maintainers have approved. The release must be uploaded with this name, version and number of data shards.
      properties:
        policy:
          type: string
          description: The name that followers require, as `approved:ID`.
        threshold:
          type: integer
          format: int32
          description: How many members must approve a release.
        members:
          type: integer
          format: int32
          description: How many members the policy has.
        capsuleName:
          type: string
          description: The approved capsule's name.
        version:
          type: string
          description: The approved capsule's version.
        dataShards:
          type: integer
          format: int32
          description: The number of data shards in each generation.
        bytes:
          type: integer
          format: int64
          description: The approved capsule's size.
        shardRoot:
          type: string
          description: The Merkle root of the capsule's shards.
        requestedAtMillis:
          type: integer
          format: int64
          description: When the approval was requested. This time orders the label's approvals.
        expiresAtMillis:
          type: integer
          format: int64
          description: When followers stop switching to the release.
        companionId:
          type: string
          description: The id of the capsule that carries the approvals.
      required:
      - bytes
      - capsuleName
      - companionId
      - dataShards
      - expiresAtMillis
      - members
      - policy
      - requestedAtMillis
      - shardRoot
      - threshold
      - version
    ApprovalsJson:
      type: object
      description: The approvals of a release.
      properties:
        approvals:
          type: array
          description: The text of each file that `mesh approval sign` has written.
          items:
            type: string
      required:
      - approvals
    AttachedProofJson:
      type: object
      description: The proof that a publisher has attached to a capsule. It means something only to a reader who trusts its name.
      properties:
        state:
          type: string
          description: A `missing` proof has not arrived. A `verified` proof holds, but only a `bound` one has also been compared with the content.
          enum:
          - missing
          - verified
          - bound
          - refused
        name:
          type:
          - string
          - 'null'
          description: The key or program, as `require` takes it. It is null while the proof is missing or refused.
        system:
          type:
          - string
          - 'null'
          description: The curve, or the zkVM and its release.
        trusted:
          type: boolean
          description: Whether `mesh.gateway.required-proofs` accepts the proof.
        contentHash:
          type:
          - string
          - 'null'
          description: The SHA-256 of the content that the proof is about.
        inputs:
          type: array
          description: All inputs of a circuit, in decimal.
          items:
            type: string
        journal:
          type:
          - string
          - 'null'
          description: A program's output in hexadecimal, unless the content itself is that output.
        problem:
          type:
          - string
          - 'null'
          description: Why the proof is refused, or null.
      required:
      - inputs
      - state
      - trusted
    BanJson:
      type: object
      description: A node that the operator has banned.
      properties:
        onionAddress:
          type: string
          description: The node's address.
      required:
      - onionAddress
    BeaconJson:
      type: object
      description: A beacon whose signature this node has verified.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        identityKey:
          type: string
          description: The sender's Ed25519 key in hexadecimal.
        endpoints:
          type: array
          description: The addresses at which the node can be dialled.
          items:
            type: string
        capabilities:
          type: array
          description: What the sender offers to other nodes, such as `relay` or `store`.
          items:
            type: string
        storageClass:
          type: integer
          format: int32
          description: The sender's storage. The value n means about 2^n MiB.
        bandwidthClass:
          type: integer
          format: int32
          description: The sender's bandwidth. The value n means about 2^n kbit/s, and 0 that the sender has not measured any.
        claimedScore:
          type: number
          format: double
          description: The trust score that the sender claims, which decides nothing on this node.
        sequence:
          type: integer
          format: int64
          description: A number that is higher in a newer record of the sender.
        issuedAtMillis:
          type: integer
          format: int64
          description: When the beacon was issued, by the sender's clock.
        lifetimeSeconds:
          type: integer
          format: int64
          description: For how long the beacon is valid.
      required:
      - bandwidthClass
      - capabilities
      - claimedScore
      - endpoints
      - identityKey
      - issuedAtMillis
      - lifetimeSeconds
      - onionAddress
      - sequence
      - storageClass
    BeaconsJson:
      type: object
      description: When this node sends beacons, and whose beacons it has heard.
      properties:
        intervalMillis:
          type: integer
          format: int64
          description: The time between this node's beacons, or 0 if it sends none.
        reason:
          type: string
          description: Why the interval has its present length.
        total:
          type: integer
          format: int32
          description: How many nodes were heard by beacon.
        heard:
          type: array
          description: The newest beacon of up to 1,024 of those nodes.
          items:
            $ref: '#/components/schemas/BeaconJson'
      required:
      - heard
      - intervalMillis
      - reason
      - total
    BillJson:
      type: object
      description: A bill between this node and a peer.
      properties:
        billId:
          type: string
          description: The bill's id, which has 32 hexadecimal digits.
        peer:
          type: string
          description: The peer's address.
        incoming:
          type: boolean
          description: Whether the peer has sent the bill. `method`, `currency` and `request` then come from the peer.
        state:
          type: string
          description: How far the payment has come.
          enum:
          - drafted
          - open
          - paying
          - checking
          - paid
          - refused
          - lapsed
        units:
          type: integer
          format: int64
          description: How many units the bill settles.
        amount:
          type: integer
          format: int64
          description: The sum, in the currency's smallest denomination.
        method:
          type: string
          description: The method of payment.
        currency:
          type: string
          description: The currency of `amount`.
        request:
          type: string
          description: How to pay.
        madeAtMillis:
          type: integer
          format: int64
          description: When the bill was made.
      required:
      - amount
      - billId
      - currency
      - incoming
      - madeAtMillis
      - method
      - peer
      - request
      - state
      - units
    BroadcastJson:
      type: object
      description: An object that is being sent by radio.
      properties:
        what:
          type: string
          description: The capsule's id, or `records`.
        port:
          type: string
          description: The name of the radio port.
        symbolsSent:
          type: integer
          format: int64
          description: How many symbols have been sent.
        symbolsNeeded:
          type: integer
          format: int32
          description: How many symbols a receiver needs to decode the object.
        passMillis:
          type: integer
          format: int64
          description: How long a listener needs if it misses nothing.
        leftMillis:
          type: integer
          format: int64
          description: The time until the broadcast ends.
      required:
      - leftMillis
      - passMillis
      - port
      - symbolsNeeded
      - symbolsSent
      - what
    CancellationJson:
      type: object
      description: The result of cancelling a share.
      properties:
        undone:
          type: boolean
          description: Whether the share was cancelled in time, so that nothing has changed.
        exposed:
          type: boolean
          description: Whether the cancellation came too late, so that readers may get the files.
        confirmed:
          type: boolean
          description: Whether the mirrors were asked in time to drop or to store the version, and the zone has no warning.
      required:
      - confirmed
      - exposed
      - undone
    CandidateJson:
      type: object
      description: How far other nodes have come with a capsule that a label is about to name.
      properties:
        labelExists:
          type: boolean
          description: Whether the label names anything yet.
        announced:
          type: boolean
          description: Whether the label's seeds have been asked to fetch the capsule.
        uploadedBytes:
          type: integer
          format: int64
          description: How much of the capsule this node has sent to all other nodes together.
        offers:
          type: integer
          format: int32
          description: How many other nodes claim to have a copy.
        copies:
          type: array
          description: The addresses of the nodes that have just passed a test download.
          items:
            type: string
        unaccepted:
          type: array
          description: The addresses of the nodes that offer a public release, but that the label has not accepted.
          items:
            type: string
      required:
      - announced
      - copies
      - labelExists
      - offers
      - unaccepted
      - uploadedBytes
    CapsuleAnnouncedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-announced`, which the node keeps in memory. Gossip has brought a capsule's manifest, which this node may have known already.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
    CapsuleEvictedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-evicted`, which the node keeps on disk. This node has evicted its copy of a capsule to free space.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CapsuleJson:
      type: object
      description: A capsule, as far as this node knows it.
      properties:
        capsuleId:
          type: string
          description: The capsule's id.
        name:
          type: string
          description: The name that the publisher gave it.
        version:
          type: string
          description: The publisher's text for its version.
        publisher:
          type: string
          description: The publisher's address.
        length:
          type: integer
          format: int64
          description: The content's size in bytes.
        chunks:
          type: integer
          format: int32
          description: The number of the content's chunks.
        chunkBytes:
          type: integer
          format: int32
          description: The size of a chunk. The last one may be shorter.
        dataShards:
          type: integer
          format: int32
          description: The number of data shards in each generation.
        parityShards:
          type: integer
          format: int32
          description: The number of parity shards in each generation.
        shardRoot:
          type: string
          description: The Merkle root of the capsule's shards.
        held:
          type: boolean
          description: Whether this node has all of the content.
        readableBytes:
          type: integer
          format: int64
          description: How much content this node has from the beginning, without a gap.
        publishedCycle:
          type: integer
          format: int64
          description: The proof cycle in which the capsule was published.
        holders:
          type: array
          description: The addresses of the nodes that are known to offer the capsule.
          items:
            type: string
        storedAtMillis:
          type: integer
          format: int64
          description: When this node stored the capsule's manifest.
        pinned:
          type: boolean
          description: Whether the operator has pinned the copy, or a follow keeps it.
        proof:
          anyOf:
          - $ref: '#/components/schemas/AttachedProofJson'
          - type: 'null'
          description: The proof that the publisher has attached, or null.
        owners:
          type: array
          description: Who keeps the copy. Each owner is `operator`, `cache`, `follow:NAME`, `label:NAME` or `file:NAME`.
          items:
            type: string
        offered:
          type: boolean
          description: Whether this node uploads the copy to others now.
        pinnedByOperator:
          type: boolean
          description: Whether the pin is the operator's, so that unpinning removes it.
        visibility:
          type: string
          description: Whether only the holders of a zone's link can read the capsule, or every node of the mesh.
          enum:
          - private
          - public
        withdrawn:
          type: boolean
          description: Whether the publisher has withdrawn the capsule, so that no honest node serves it.
      required:
      - capsuleId
      - chunkBytes
      - chunks
      - dataShards
      - held
      - holders
      - length
      - name
      - offered
      - owners
      - parityShards
      - pinned
      - pinnedByOperator
      - publishedCycle
      - publisher
      - readableBytes
      - shardRoot
      - storedAtMillis
      - version
      - visibility
      - withdrawn
    CapsuleLearnedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-learned`, which the node keeps on disk. This node has stored the manifest of a capsule that it did not know.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CapsulePublishedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-published`, which the node keeps on disk. This node has published a capsule.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CapsuleReceivedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-received`, which the node keeps on disk. A capsule has arrived by radio or from a file.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CapsuleRemovedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-removed`, which the node keeps on disk. This node has deleted its copy of a capsule.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CapsuleRunningAttributes:
      type: object
      description: The attributes of an event of the type `capsule-running`, which the node keeps on disk. A capsule was reported as running.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CapsuleStoppedAttributes:
      type: object
      description: The attributes of an event of the type `capsule-stopped`, which the node keeps on disk. A capsule is no longer reported as running.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CeremoniesJson:
      type: object
      description: The ceremonies and proof circuits that this node knows.
      properties:
        items:
          type: array
          description: The ceremonies.
          items:
            $ref: '#/components/schemas/CeremonyJson'
        circuits:
          type: array
          description: The names of the circuits.
          items:
            type: string
      required:
      - circuits
      - items
    CeremonyJson:
      type: object
      description: A ceremony that makes a Groth16 key.
      properties:
        ceremonyId:
          type: string
          description: The ceremony's id.
        circuit:
          type: string
          description: The circuit's name, or empty if this node does not know it.
        circuitId:
          type: string
          description: The circuit's id.
        logSize:
          type: integer
          format: int32
          description: The binary logarithm of the size of the circuit's evaluation domain.
        starter:
          type: string
          description: The address of the node that started the ceremony.
        participants:
          type: array
          description: The addresses of the participants.
          items:
            type: string
        cyclesPerTurn:
          type: integer
          format: int32
          description: How many proof cycles a participant has for its turn.
        state:
          type: string
          description: This node has not verified a ceremony that is `listed`, and has accepted the key of one that is `accepted`.
          enum:
          - listed
          - running
          - complete
          - accepted
          - failed
        contributions:
          type: array
          description: The contributions that count.
          items:
            $ref: '#/components/schemas/ContributionJson'
        turn:
          anyOf:
          - $ref: '#/components/schemas/TurnJson'
          - type: 'null'
          description: The current turn, or null.
        verifies:
          type: boolean
          description: Whether this node verifies the ceremony.
        contributes:
          type: boolean
          description: Whether this node contributes in its turn.
        next:
          type: string
          description: A sentence that says what happens next.
        work:
          anyOf:
          - $ref: '#/components/schemas/WorkJson'
          - type: 'null'
          description: The progress of this node's computation, or null if there is none.
        keyId:
          type:
          - string
          - 'null'
          description: The id of the accepted key, or null.
      required:
      - ceremonyId
      - circuit
      - circuitId
      - contributes
      - contributions
      - cyclesPerTurn
      - logSize
      - next
      - participants
      - starter
      - state
      - verifies
    ChangesJson:
      type: object
      description: How a share differs from the previous version.
      properties:
        added:
          type: integer
          format: int32
          description: How many files were added.
        changed:
          type: integer
          format: int32
          description: How many files were changed.
        removed:
          type: integer
          format: int32
          description: How many files were removed.
        identical:
          type: boolean
          description: Whether nothing differs, not even a folder.
        contentId:
          type: string
          description: The `base` of the [next update](sharing.md#over-rest).
      required:
      - added
      - changed
      - contentId
      - identical
      - removed
    CheckJson:
      type: object
      description: The answer to one of the doctor's questions.
      properties:
        topic:
          type: string
          description: What was checked.
        sentence:
          type: string
          description: The result, for people.
        remedy:
          type: string
          description: What to do, or empty if all is well.
      required:
      - remedy
      - sentence
      - topic
    CheckedProofJson:
      type: object
      description: A proof that the node has read and verified, but not stored.
      properties:
        proof:
          $ref: '#/components/schemas/AttachedProofJson'
          description: The proof, with the name that readers require and the hash of the only content that it fits.
        encoded:
          type: string
          description: The value for an upload's parameter `proof`.
        warning:
          type:
          - string
          - 'null'
          description: Which values the name leaves to the prover, or null if there are none.
      required:
      - encoded
      - proof
    ChunkDamagedAttributes:
      type: object
      description: The attributes of an event of the type `chunk-damaged`, which the node keeps on disk. A part of a capsule is damaged on the disk.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    CircuitClosedAttributes:
      type: object
      description: The attributes of an event of the type `circuit-closed`, which the node keeps in memory. A circuit has ended.
      properties:
        handle:
          type: string
          description: the circuit's number on this node
        reason:
          type: string
          description: a short cause, such as idle-timeout
    CircuitDrainingAttributes:
      type: object
      description: The attributes of an event of the type `circuit-draining`, which the node keeps in memory. A circuit takes no new streams.
      properties:
        handle:
          type: string
          description: the circuit's number on this node
    CircuitJson:
      type: object
      description: A circuit that starts at this node.
      properties:
        handle:
          type: string
          description: The circuit's number on this node.
        state:
          type: string
          description: A circuit that is `draining` takes no new streams.
          enum:
          - building
          - ready
          - draining
        path:
          type: array
          description: The addresses of the hops, with the destination last.
          items:
            type: string
        createdAtMillis:
          type: integer
          format: int64
          description: When the circuit was created.
        buildMillis:
          type: integer
          format: int32
          description: How long it took to build the circuit.
        bytesIn:
          type: integer
          format: int64
          description: The bytes received over the circuit.
        bytesOut:
          type: integer
          format: int64
          description: The bytes sent over the circuit.
        openStreams:
          type: integer
          format: int32
          description: How many streams are open.
        reducedAnonymity:
          type: boolean
          description: Whether the circuit hides this node less well than usual.
        anonymity:
          type: string
          description: '"3 hops", or "reduced anonymity: …" with the reason and the number of relays.'
        proven:
          type: boolean
          description: Whether each hop was bound to a fresh cycle anchor of its own.
        fare:
          type: integer
          format: int32
          description: The priority class, from 0 to 3. It is paid once the circuit has carried some cells.
        paidHops:
          type: integer
          format: int32
          description: How many of the hops are paid now.
        spentUnits:
          type: integer
          format: int64
          description: How many units the circuit has spent.
        postQuantum:
          type: array
          description: For each hop of the path, whether its pinned ML-DSA key has signed the onion key that was used.
          items:
            type: boolean
      required:
      - anonymity
      - buildMillis
      - bytesIn
      - bytesOut
      - createdAtMillis
      - fare
      - handle
      - openStreams
      - paidHops
      - path
      - postQuantum
      - proven
      - reducedAnonymity
      - spentUnits
      - state
    CircuitReadyAttributes:
      type: object
      description: The attributes of an event of the type `circuit-ready`, which the node keeps in memory. A circuit has been built.
      properties:
        handle:
          type: string
          description: the circuit's number on this node
        hops:
          type: string
          description: the number of the circuit's hops
        path:
          type: string
          description: the short addresses of the circuit's hops
        anonymity:
          type: string
          description: how well the circuit hides this node
    ClassJson:
      type: object
      description: The beta distribution for one class of evidence about a node.
      properties:
        evidenceClass:
          type: string
          description: The class of evidence.
          enum:
          - proof
          - uptime
          - relay
          - gossip
        alpha:
          type: number
          format: double
          description: The distribution's parameter that grows with good evidence.
        beta:
          type: number
          format: double
          description: The distribution's parameter that grows with bad evidence.
        mean:
          type: number
          format: double
          description: The distribution's mean.
        lowerBound:
          type: number
          format: double
          description: A cautious estimate, which lies further below the mean when there is little evidence.
      required:
      - alpha
      - beta
      - evidenceClass
      - lowerBound
      - mean
    ClientKeyJson:
      type: object
      description: This node's client key for another node's service.
      properties:
        address:
          type: string
          description: The service's address.
        key:
          type: string
          description: The key that the service's owner lists in `clients`.
      required:
      - address
      - key
    ClientsJson:
      type: object
      description: A request to change who may reach a service.
      properties:
        clients:
          type: array
          description: The clients' keys. An empty list opens the service to everyone.
          items:
            type: string
      required:
      - clients
    ContentFoundAttributes:
      type: object
      description: The attributes of an event of the type `content-found`, which the node keeps on disk. This node has found a capsule's content on its disk again.
      properties:
        capsuleId:
          type: string
          description: the capsule's id
        publisher:
          type: string
          description: the publisher's address
        name:
          type: string
          description: the capsule's name
        version:
          type: string
          description: the capsule's version
        length:
          type: string
          description: the capsule's size in bytes
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    ContributionJson:
      type: object
      description: A contribution that counts in a ceremony.
      properties:
        turn:
          type: integer
          format: int32
          description: The turn in which it was made, counted from 1.
        phase:
          type: integer
          format: int32
          description: The phase of the ceremony, 1 or 2.
        contributor:
          type: string
          description: The contributor's address.
        capsuleId:
          type: string
          description: The id of the capsule that carries the contribution.
        cycle:
          type: integer
          format: int64
          description: The proof cycle in which it was made.
      required:
      - capsuleId
      - contributor
      - cycle
      - phase
      - turn
    CreatedTokenJson:
      type: object
      description: A new publish or manager token. The node stores only a hash, so it cannot show the secret again.
      properties:
        token:
          $ref: '#/components/schemas/PublishTokenJson'
          description: The token's id and rights.
        secret:
          type: string
          description: The bearer token.
      required:
      - secret
      - token
    DenyListJson:
      type: object
      description: Zones and capsules that this node refuses.
      properties:
        entries:
          type: array
          description: Each entry is `zone:HASH` or `capsule:HASH`. A request also takes links, names and capsule ids, up to 1,000 at once.
          items:
            type: string
      required:
      - entries
    DiagnosisJson:
      type: object
      description: The doctor's checks of this node.
      properties:
        checks:
          type: array
          description: The checks, each with its result.
          items:
            $ref: '#/components/schemas/CheckJson'
      required:
      - checks
    DirectMirrorJson:
      type: object
      description: A mirror that is used without relays, unless a transfer says otherwise.
      properties:
        node:
          type: string
          description: The mirror's address.
      required:
      - node
    DiskJson:
      type: object
      description: A volume on which layers of the node store their data.
      properties:
        layers:
          type: array
          description: The layers whose data is on the volume.
          items:
            type: string
        sizeBytes:
          type: integer
          format: int64
          description: The volume's size, or 0 if it is unknown.
        freeBytes:
          type: integer
          format: int64
          description: The free space on the volume.
        state:
          type: string
          description: Whether the volume has room and can be written.
          enum:
          - ok
          - low
          - full
          - read-only
      required:
      - freeBytes
      - layers
      - sizeBytes
      - state
    DoubleSignalledAttributes:
      type: object
      description: The attributes of an event of the type `double-signalled`, which the node keeps on disk. A node has made two receipts where only one is allowed.
      properties:
        node:
          type: string
          description: the other node's address; missing if that node is unknown
    DownloadJson:
      type: object
      description: The progress of a read's latest download.
      properties:
        state:
          type: string
          description: A download is `waiting` until it is requested.
          enum:
          - waiting
          - running
          - done
          - cancelled
          - failed
        sentBytes:
          type: integer
          format: int64
          description: How much of the files' content has been sent.
        failure:
          type:
          - string
          - 'null'
          description: Why the download has failed, or null.
      required:
      - sentBytes
      - state
    EarningsJson:
      type: object
      description: The units that were earned and spent in a period.
      properties:
        fromMillis:
          type: integer
          format: int64
          description: When the period began.
        relaying:
          type: integer
          format: int64
          description: The units earned as a relay. They are negative if more was passed on than came in.
        seeding:
          type: integer
          format: int64
          description: The units earned as the last hop of a circuit.
        proofs:
          type: integer
          format: int64
          description: The units earned by delivering receipts first.
        spentOnCircuits:
          type: integer
          format: int64
          description: The units paid for this node's own circuits.
        spentOnProofs:
          type: integer
          format: int64
          description: The units paid to peers that delivered receipts first.
      required:
      - fromMillis
      - proofs
      - relaying
      - seeding
      - spentOnCircuits
      - spentOnProofs
    EdgeJson:
      type: object
      description: A connection between two nodes.
      properties:
        a:
          type: string
          description: The address of one node.
        b:
          type: string
          description: The address of the other node.
        bothSigned:
          type: boolean
          description: Whether both nodes report the connection.
        rttMicros:
          type: integer
          format: int32
          description: The round-trip time, or 0 if it is unknown.
      required:
      - a
      - b
      - bothSigned
      - rttMicros
    EncodedJson:
      type: object
      description: A receipt in the form in which it is exported.
      properties:
        encoded:
          type: string
          description: The receipt's bytes as hexadecimal digits.
      required:
      - encoded
    EntryJson:
      type: object
      description: A file or folder of a read.
      properties:
        path:
          type: string
          description: The entry's path. The sender chooses it, so check it before you write a file.
        folder:
          type: boolean
          description: Whether the entry is a folder.
        bytes:
          type: integer
          format: int64
          description: The file's size.
        mode:
          type: integer
          format: int32
          description: The POSIX permissions, as in the archive.
        modifiedSeconds:
          type: integer
          format: int64
          description: The time of the last change in seconds since 1970, or 0 if the entry has none.
        contentTag:
          type: string
          description: A tag that is equal in two versions of a zone only if the file's content is. It is empty if unknown.
      required:
      - bytes
      - contentTag
      - folder
      - mode
      - modifiedSeconds
      - path
    EventStatementJson:
      type: object
      description: The line with which a capsule must begin if its proof is to count for an operator event.
      properties:
        text:
          type: string
          description: The line, with its line feed.
      required:
      - text
    ExplanationJson:
      type: object
      description: A trust score with its reasons.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        verdict:
          type: string
          description: This node's verdict on the other node.
          enum:
          - trusted
          - unscored
          - distrusted
        score:
          type: number
          format: double
          description: The trust score, from 0 to 1.
        tier:
          type: integer
          format: int32
          description: The class, from 0 (most trusted) to 7, by which gossip delays the node's items.
        banned:
          type: boolean
          description: Whether the operator has banned the node, which makes it distrusted.
        classes:
          type: array
          description: The evidence about the node, by class.
          items:
            $ref: '#/components/schemas/ClassJson'
        reasons:
          type: array
          description: Sentences that explain the score.
          items:
            type: string
        issuers:
          type: integer
          format: int32
          description: How many other nodes have given evidence about the node.
      required:
      - banned
      - classes
      - issuers
      - onionAddress
      - reasons
      - score
      - tier
      - verdict
    ExportedProofJson:
      type: object
      description: A capsule's proof as the three files that `snarkjs groth16 verify` takes.
      properties:
        proof:
          $ref: '#/components/schemas/AttachedProofJson'
          description: This node's verdict on the proof.
        keyFile:
          type: string
          description: The text of verification_key.json.
        inputsFile:
          type: string
          description: The text of public.json.
        proofFile:
          type: string
          description: The text of proof.json.
      required:
      - inputsFile
      - keyFile
      - proof
      - proofFile
    FareJson:
      type: object
      description: The supply and cost of one fare (priority class).
      properties:
        fare:
          type: integer
          format: int32
          description: The priority class.
        relays:
          type: integer
          format: int32
          description: How many relays give priority at this fare.
        weightShare:
          type: number
          format: double
          description: Those relays' share of the weight when paths are chosen, from 0 to 1.
        medianBytesPerSecond:
          type: integer
          format: int64
          description: The median bandwidth of those relays, or 0 if it is unknown.
        busyRelays:
          type: integer
          format: int32
          description: How many relays ask for a higher fare.
        obstacle:
          type: string
          description: Why a circuit at this fare would be free traffic, or empty.
        gigabyteUnits:
          type: integer
          format: int64
          description: What a gigabyte over three nodes costs.
        gigabyteAmount:
          type:
          - integer
          - 'null'
          format: int64
          description: Those units at this node's price, rounded up. It is null if the node has no price.
      required:
      - busyRelays
      - fare
      - gigabyteUnits
      - medianBytesPerSecond
      - obstacle
      - relays
      - weightShare
    FeesJson:
      type: object
      description: The fee statement of this node, in units.
      properties:
        enabled:
          type: boolean
          description: Whether this node takes part in fees.
        lowestFare:
          type: integer
          format: int32
          description: The fare from which this node gives priority.
        usualFare:
          type: integer
          format: int32
          description: The fare that this node's ordinary circuits pay now.
        balance:
          type: integer
          format: int64
          description: What all peers owe, less what they are owed.
        purse:
          type: integer
          format: int64
          description: The spending budget, which is what ordinary circuits may still spend.
        total:
          $ref: '#/components/schemas/EarningsJson'
          description: The sum of all earnings and expenses.
        hours:
          type: array
          description: The hours of the last 30 days in which something happened, oldest first.
          items:
            $ref: '#/components/schemas/EarningsJson'
        accounts:
          type: array
          description: The 1,000 largest accounts.
          items:
            $ref: '#/components/schemas/AccountJson'
        accountCount:
          type: integer
          format: int32
          description: The number of all accounts.
        ringsClosed:
          type: integer
          format: int64
          description: How many of this node's clearing loops have succeeded since its start.
        ringsFailed:
          type: integer
          format: int64
          description: How many of this node's clearing loops have failed since its start.
        ringsPassed:
          type: integer
          format: int64
          description: How many clearing loops of other nodes have passed through this one.
        bills:
          type: array
          description: The bills, newest first.
          items:
            $ref: '#/components/schemas/BillJson'
        price:
          anyOf:
          - $ref: '#/components/schemas/PriceJson'
          - type: 'null'
          description: This node's price, or null if it has none.
        wallet:
          type: boolean
          description: Whether a wallet program is set.
      required:
      - accountCount
      - accounts
      - balance
      - bills
      - enabled
      - hours
      - lowestFare
      - purse
      - ringsClosed
      - ringsFailed
      - ringsPassed
      - total
      - usualFare
      - wallet
    FindingJson:
      type: object
      description: Something that a layer reports about its health.
      properties:
        code:
          type: string
          description: The finding's stable code, which the reference explains.
        severity:
          type: string
          description: How serious the finding is.
          enum:
          - INFO
          - WARNING
          - CRITICAL
        sentence:
          type: string
          description: What was found, for people.
        remedy:
          type: string
          description: What to do about it.
      required:
      - code
      - remedy
      - sentence
      - severity
    FollowJson:
      type: object
      description: A label that this node follows. A time is 0 where there is none.
      properties:
        name:
          type: string
          description: The label, as `LABEL.ZONE`. Several folders can have the same name.
        action:
          type: string
          description: What is done with each version. `folder` stands for a running `mesh follow`.
          enum:
          - start
          - seed
          - folder
        declared:
          type: boolean
          description: Whether the follow comes from the node's settings.
        listed:
          type: boolean
          description: Whether the node fetches and offers the versions in public.
        state:
          type: string
          description: How far the follow has come with the wanted version.
          enum:
          - resolving
          - waiting
          - fetching
          - current
          - failed
        wanted:
          anyOf:
          - $ref: '#/components/schemas/FollowedVersionJson'
          - type: 'null'
          description: The capsule that the label names, or null.
        running:
          anyOf:
          - $ref: '#/components/schemas/FollowedVersionJson'
          - type: 'null'
          description: The capsule that is served, seeded or installed, or null.
        previous:
          anyOf:
          - $ref: '#/components/schemas/FollowedVersionJson'
          - type: 'null'
          description: The capsule that ran before, which the node keeps while it has room, or null.
        address:
          type:
          - string
          - 'null'
          description: The address of a served site, or null.
        switchAtMillis:
          type: integer
          format: int64
          description: When the delay of the wanted version ends. It is 0 unless the follow is waiting.
        switchedAtMillis:
          type: integer
          format: int64
          description: When the follow last switched.
        confirmedAtMillis:
          type: integer
          format: int64
          description: When another node last confirmed the label.
        expiresAtMillis:
          type: integer
          format: int64
          description: When the zone's head expires.
        stale:
          type: boolean
          description: Whether the label has expired, is gone, or has not been confirmed for hours.
        problem:
          type:
          - string
          - 'null'
          description: Why the wanted version does not run, or null.
        problemCode:
          type:
          - string
          - 'null'
          description: The [error code](rest.md#problems) of that problem, or null.
        lookupProblem:
          type:
          - string
          - 'null'
          description: Why the last lookup did not confirm the label, or null.
        require:
          type: array
          description: The keys or programs of which one must prove each version.
          items:
            type: string
        suspended:
          anyOf:
          - $ref: '#/components/schemas/FollowedVersionJson'
          - type: 'null'
          description: The capsule that ran last, if the follow's present terms refuse it. `running` is then null.
        behindSinceMillis:
          type: integer
          format: int64
          description: Since when a delay has ended without a switch.
        expiresSoon:
          type: boolean
          description: Whether the label is in the last third of its life, because its publisher has not renewed it.
        switches:
          type: integer
          format: int64
          description: How many versions were taken since the follow was started.
        jobId:
          type:
          - string
          - 'null'
          description: The job that writes the folder, or null. `GET /jobs` has its path.
        direct:
          type: boolean
          description: Whether the fetches skip the relays where they can.
        listen:
          type:
          - string
          - 'null'
          description: The address and port at which the site answers ordinary HTTP, or null.
        folder:
          type:
          - string
          - 'null'
          description: The path that a declared follow writes, or null.
        waitsFor:
          type:
          - string
          - 'null'
          description: Why the follow does not switch although no delay holds it, or null.
        approvalProblem:
          type:
          - string
          - 'null'
          description: Why the follow has refused the approvals that the label carries now, or null.
        options:
          anyOf:
          - $ref: '#/components/schemas/NewFollowJson'
          - type: 'null'
          description: The request that repeats a site or seed, without its link. Change it and send it to change one option.
        hasLink:
          type:
          - boolean
          - 'null'
          description: Whether a site or seed has a link of its own, instead of relying on the zone's name.
      required:
      - action
      - behindSinceMillis
      - confirmedAtMillis
      - declared
      - direct
      - expiresAtMillis
      - expiresSoon
      - listed
      - name
      - require
      - stale
      - state
      - switchAtMillis
      - switchedAtMillis
      - switches
    FollowedVersionJson:
      type: object
      description: A capsule that a followed label names or has named.
      properties:
        capsuleId:
          type: string
          description: The capsule's id.
        version:
          type: string
          description: The publisher's text for the version. It is empty until the capsule has been checked.
        revision:
          type: integer
          format: int64
          description: The newest revision of the zone in which the node saw the label name this capsule.
        approvalExpiresAtMillis:
          type: integer
          format: int64
          description: When the approvals of a running version expire, or 0 if none are required.
      required:
      - approvalExpiresAtMillis
      - capsuleId
      - revision
      - version
    ForgetServersJson:
      type: object
      description: The servers that a rollout's status is to leave out. Give at least one of the fields.
      properties:
        servers:
          type: array
          description: The servers' ids, names or nodes.
          items:
            type: string
        silent:
          type:
          - boolean
          - 'null'
          description: Whether all silent servers are removed too.
    ForgottenServersJson:
      type: object
      description: The servers that were removed from a rollout's status.
      properties:
        servers:
          type: array
          description: Their last reports.
          items:
            $ref: '#/components/schemas/RolloutServerJson'
      required:
      - servers
    GapAttributes:
      type: object
      description: The attributes of an event of the type `gap`, which the node does not keep. Events are missing after this id.
      properties:
        types:
          type: string
          description: the types of the events that may be missing, separated by commas
    GossipItemAttributes:
      type: object
      description: The attributes of an event of the type `gossip-item`, which the node keeps in memory. Gossip has accepted an item.
      properties:
        kind:
          type: string
          description: the kind of the receipt or of the gossip item
        item:
          type: string
          description: the id of the gossip item
        source:
          type: string
          description: the id of the peer that has delivered the item; missing for this node's own
    GossipJson:
      type: object
      description: The lanes, queues and peers of gossip.
      properties:
        lanes:
          type: array
          description: The lanes.
          items:
            $ref: '#/components/schemas/GossipLaneJson'
        peers:
          type: array
          description: The connected peers.
          items:
            $ref: '#/components/schemas/GossipPeerJson'
        pendingItems:
          type: integer
          format: int32
          description: How many items have arrived, and wait for their delay or their verification.
        queuedReceipts:
          type: integer
          format: int32
          description: How many receipts wait for a verifier.
        wantedItems:
          type: integer
          format: int32
          description: How many items were announced, and have not arrived yet.
      required:
      - lanes
      - peers
      - pendingItems
      - queuedReceipts
      - wantedItems
    GossipLaneJson:
      type: object
      description: One of gossip's queues. The counts are of items since the layer's start.
      properties:
        number:
          type: integer
          format: int32
          description: The value of the label `lane` in the metrics.
        name:
          type: string
          description: The lane's name.
        kinds:
          type: array
          description: The kinds of item that the lane carries.
          items:
            type: string
        weight:
          type: integer
          format: int32
          description: The lane's share of a busy connection.
        queuedBytes:
          type: integer
          format: int64
          description: The bytes that wait to be sent.
        received:
          type: integer
          format: int64
          description: How many items have arrived.
        duplicates:
          type: integer
          format: int64
          description: How many items were known already.
        refused:
          type: integer
          format: int64
          description: How many items were refused.
      required:
      - duplicates
      - kinds
      - name
      - number
      - queuedBytes
      - received
      - refused
      - weight
    GossipPeerJson:
      type: object
      description: How gossip treats one connected peer.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        tier:
          type: integer
          format: int32
          description: The class, from 0 (most trusted) to 7, by which gossip delays the node's items.
        fastLane:
          type: boolean
          description: Whether the peer's items are taken without a delay.
        delayMillis:
          type: integer
          format: int64
          description: How long an item from this peer waits. It is 0 in the fast lane, although a stranger's lane has a limited rate.
        reason:
          type: string
          description: Why the peer has that delay.
        eager:
          type: boolean
          description: Whether the peer pushes whole items. Otherwise it only announces them, which avoids duplicates.
        queuedBytes:
          type: integer
          format: int64
          description: The bytes that wait to be sent to the peer.
        backoffMillis:
          type: integer
          format: int64
          description: How much longer the peer's announcements are ignored because it has withheld items.
      required:
      - backoffMillis
      - delayMillis
      - eager
      - fastLane
      - onionAddress
      - queuedBytes
      - reason
      - tier
    GrantJson:
      type: object
      description: Storage that this node's operator has granted.
      properties:
        grantId:
          type: string
          description: The grant's id.
        kind:
          type: string
          description: Whether the grant is for a ticket's holder, for strangers, or for a seeded zone.
          enum:
          - ticket
          - open
          - seed
        note:
          type: string
          description: The operator's note.
        quotaBytes:
          type: integer
          format: int64
          description: How much may be stored. 0 means that the grant is revoked.
        usedBytes:
          type: integer
          format: int64
          description: How much is stored.
        zones:
          type: integer
          format: int32
          description: How many zones are stored under the grant.
        webBytes:
          type: integer
          format: int64
          description: How much browsers may download from those zones in a month. 0 means nothing.
        webSentBytes:
          type: integer
          format: int64
          description: How much browsers have downloaded in this month.
        suspended:
          type: boolean
          description: Whether the grant came from a backup, and counts as revoked until its quota is set again.
      required:
      - grantId
      - kind
      - note
      - quotaBytes
      - suspended
      - usedBytes
      - webBytes
      - webSentBytes
      - zones
    HistoryJson:
      type: object
      description: The versions of a zone that its owner keeps.
      properties:
        versions:
          type: array
          description: The versions, newest first.
          items:
            $ref: '#/components/schemas/KeptVersionJson'
        keptDays:
          type: integer
          format: int32
          description: For how long a version is kept after it is replaced.
        budgetBytes:
          type: integer
          format: int64
          description: How much space the earlier versions of one zone may take.
        storedBytes:
          type: integer
          format: int64
          description: How much of the newest version is on this node's disk. It grows while that version is being adopted.
      required:
      - budgetBytes
      - keptDays
      - storedBytes
      - versions
    HolderRefusedAttributes:
      type: object
      description: The attributes of an event of the type `holder-refused`, which the node keeps on disk. A holder has sent corrupt content.
      properties:
        transferId:
          type: string
          description: the transfer's id
        capsuleId:
          type: string
          description: the capsule's id
        holder:
          type: string
          description: the holder's address
        reason:
          type: string
          description: a short cause, such as idle-timeout
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    InvitationJson:
      type: object
      description: An invitation to a mesh.
      properties:
        uri:
          type: string
          description: The invitation, as `mesh join` takes it.
        warning:
          type:
          - string
          - 'null'
          description: A warning if all of the invitation's addresses are local, and otherwise null. A request need not send it.
        qrCode:
          type:
          - string
          - 'null'
          description: The invitation as a QR code, in lines of 1 (dark) and 0. A request need not send it.
      required:
      - uri
    InvitedJson:
      type: object
      description: The node whose invitation was accepted.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        endpoints:
          type: array
          description: The addresses at which the node can be dialled.
          items:
            type: string
        link:
          type: string
          description: The path, below `/api/v1/`, that reports the outcome.
      required:
      - endpoints
      - link
      - onionAddress
    JobJson:
      type: object
      description: A watch or a follow, as its command last reported it.
      properties:
        jobId:
          type: string
          description: The job's id.
        kind:
          type: string
          description: Whether the job is `mesh share --watch` or `mesh follow`.
          enum:
          - watch
          - follow
        subject:
          type: string
          description: The zone's name, or the followed folder.
        kept:
          type: boolean
          description: Whether the job starts with the node.
        version:
          type: string
          description: The version of the last success, or empty if it is unknown.
        succeededAtMillis:
          type: integer
          format: int64
          description: When the job last succeeded, or 0 if it has not yet.
        problem:
          type: string
          description: Why the last attempt failed, or empty if it succeeded.
      required:
      - jobId
      - kept
      - kind
      - problem
      - subject
      - succeededAtMillis
      - version
    JoinJson:
      type: object
      description: A request to join a ceremony.
      properties:
        contribute:
          type:
          - boolean
          - 'null'
          description: Whether this node contributes in its turn. The default is true.
        entropy:
          type:
          - string
          - 'null'
          description: Up to 1024 characters, which are mixed with the system's randomness and kept only in memory.
    KeptVersionJson:
      type: object
      description: One version of a zone's files.
      properties:
        version:
          type: string
          description: The version, as `EPOCH.REVISION`.
        current:
          type: boolean
          description: Whether the zone's newest version has these files.
        sharedAtMillis:
          type: integer
          format: int64
          description: When the version was shared.
        entries:
          type: integer
          format: int32
          description: The number of files and folders, or 0 if the version was written on another machine.
        bytes:
          type: integer
          format: int64
          description: The size of the files.
      required:
      - bytes
      - current
      - entries
      - sharedAtMillis
      - version
    LabelMoveJson:
      type: object
      description: Where a label stands after a publish, an undo or a promotion.
      properties:
        name:
          type: string
          description: The label, as `LABEL.ZONE`.
        revision:
          $ref: '#/components/schemas/RevisionJson'
          description: The revision at which the label is now.
        changed:
          type: boolean
          description: False if the label named this capsule already.
        retain:
          type: integer
          format: int32
          description: How many releases the label keeps, or 0 if it keeps all.
        pruned:
          type: integer
          format: int32
          description: How many copies the node has just deleted.
        zoneCreated:
          type: boolean
          description: Whether the zone is new, so that no follower knows it.
        undelivered:
          type: boolean
          description: Whether no other node is known to have the change yet.
        incomplete:
          type: boolean
          description: Whether the change still waits for a mirror, or the capsule is not yet protected from removal.
        lastsUntilMillis:
          type: integer
          format: int64
          description: When the label expires without this node, or 0 if no other node has it.
        patchProblem:
          type:
          - string
          - 'null'
          description: Why a patch is missing, or null. The label has moved anyway.
        failedUnder:
          type:
          - string
          - 'null'
          description: The label whose servers have refused this release, or null. The label has moved anyway.
      required:
      - changed
      - incomplete
      - lastsUntilMillis
      - name
      - pruned
      - retain
      - revision
      - undelivered
      - zoneCreated
    LayerJson:
      type: object
      description: One layer of this node.
      properties:
        name:
          type: string
          description: The layer's name.
        state:
          type: string
          description: Whether the layer answers.
          enum:
          - up
          - down
        facts:
          type: object
          additionalProperties:
            type: string
          description: What the layer reports about itself, by name.
        findings:
          type: array
          description: The layer's findings.
          items:
            $ref: '#/components/schemas/FindingJson'
      required:
      - facts
      - findings
      - name
      - state
    LegJson:
      type: object
      description: A circuit over which a fetch gets shards.
      properties:
        number:
          type: integer
          format: int32
          description: The leg's number within the fetch.
        holder:
          type: string
          description: The address of the node that supplies the shards.
        path:
          type: array
          description: The addresses of the hops, with the destination last.
          items:
            type: string
        anonymity:
          type: string
          description: How well the circuit hides this node.
        state:
          type: string
          description: No leg is `open` once the fetch is over.
          enum:
          - opening
          - open
          - draining
          - closed
          - lost
          - lied
        shards:
          type: integer
          format: int32
          description: How many shards the leg has delivered.
      required:
      - anonymity
      - holder
      - number
      - path
      - shards
      - state
    LinkDownAttributes:
      type: object
      description: The attributes of an event of the type `link-down`, which the node keeps on disk. The connection to a peer has ended.
      properties:
        peer:
          type: string
          description: the peer's address
        reason:
          type: string
          description: a short cause, such as idle-timeout
    LinkJson:
      type: object
      description: Whether this node is connected to another node, or why it is not.
      properties:
        state:
          type: string
          description: The state of the connection.
          enum:
          - linked
          - dialling
          - failed
          - none
        sentence:
          type: string
          description: The state, for people.
        remedy:
          type: string
          description: What to do about a failure, or empty.
        reason:
          type: string
          description: The code of a failure, such as `realm-keys-differ`, and otherwise empty.
      required:
      - reason
      - remedy
      - sentence
      - state
    LinkUpAttributes:
      type: object
      description: The attributes of an event of the type `link-up`, which the node keeps on disk. A peer has connected.
      properties:
        peer:
          type: string
          description: the peer's address
        direction:
          type: string
          description: in if the peer has dialled, and otherwise out
          enum:
          - in
          - out
        postQuantum:
          type: string
          description: true if the peer has proved a post-quantum key
    LogLevelJson:
      type: object
      description: A request to change a log level.
      properties:
        level:
          type: string
          description: The least severe level that is logged.
          enum:
          - error
          - warn
          - info
          - debug
          - trace
      required:
      - level
    MadeReceiptJson:
      type: object
      description: A receipt that was just made.
      properties:
        receipt:
          $ref: '#/components/schemas/ReceiptJson'
          description: The receipt.
        provingMillis:
          type: number
          format: double
          description: How long it took to make the proof.
      required:
      - provingMillis
      - receipt
    MarketJson:
      type: object
      description: The supply and cost of all fares.
      properties:
        relays:
          type: integer
          format: int32
          description: How many relays this node knows.
        fares:
          type: array
          description: The supply and cost of each fare.
          items:
            $ref: '#/components/schemas/FareJson'
        price:
          anyOf:
          - $ref: '#/components/schemas/PriceJson'
          - type: 'null'
          description: This node's price, or null if it has none.
      required:
      - fares
      - relays
    MemberJson:
      type: object
      description: A node that the operator expects to be there, or has banned.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        name:
          type: string
          description: The name that the operator has given to the node, or empty.
        state:
          type: string
          description: A `missing` member's connection has broken, a `stopped` one has said that it stops, and an `unlinked` one has no connection and no known fault.
          enum:
          - linked
          - unlinked
          - missing
          - stopped
          - banned
          - retired
        sinceMillis:
          type: integer
          format: int64
          description: Since when the member has been in this state.
        reason:
          type: string
          description: The code of the last connection's end, `roots-differ` for a linked member whose state keeps differing, or empty.
        sentence:
          type: string
          description: The state and its reason, for people.
        version:
          type: string
          description: The member's release, or empty until the member has told it.
        grounds:
          type: array
          description: Why the node is listed.
          items:
            type: string
            enum:
            - closed-mesh
            - named
            - invitation
            - invited
            - ban
      required:
      - grounds
      - name
      - onionAddress
      - reason
      - sentence
      - sinceMillis
      - state
      - version
    MirrorJson:
      type: object
      description: A mirror whose ticket this node has. The figures are those of its last answer.
      properties:
        node:
          type: string
          description: The mirror's address.
        reached:
          type: boolean
          description: Whether the mirror has ever answered. If it has not, the figures are 0.
        quotaBytes:
          type: integer
          format: int64
          description: How much this node may store. At a mirror that was reached, 0 means that it has revoked the ticket.
        usedBytes:
          type: integer
          format: int64
          description: How much this node stores there.
        address:
          type:
          - string
          - 'null'
          description: The endpoints that the ticket names, separated by commas, or null.
      required:
      - node
      - quotaBytes
      - reached
      - usedBytes
    MirroredZoneJson:
      type: object
      description: A zone that this node stores for others.
      properties:
        zoneId:
          type: string
          description: The zone's id, which is a hash and gives no access.
        grantId:
          type: string
          description: The grant under which the zone is stored.
        version:
          type: string
          description: The zone's version, as `EPOCH.REVISION`.
        state:
          type: string
          description: Whether this node has all of the version.
          enum:
          - fetching
          - complete
        expiresAtMillis:
          type: integer
          format: int64
          description: When the version expires.
        bytes:
          type: integer
          format: int64
          description: The size that counts against the quota.
        missingBytes:
          type: integer
          format: int64
          description: How much has yet to be fetched.
        copies:
          type: integer
          format: int32
          description: How many copies count after the last audit, including this one.
        failure:
          type:
          - string
          - 'null'
          description: Why the last attempt to fetch the zone failed, or null.
      required:
      - bytes
      - copies
      - expiresAtMillis
      - grantId
      - missingBytes
      - state
      - version
      - zoneId
    NameJson:
      type: object
      description: A local name (petname) for a link.
      properties:
        name:
          type: string
          description: The name.
        link:
          type: string
          description: The link that it stands for.
      required:
      - link
      - name
    NewBillJson:
      type: object
      description: A request to bill a peer.
      properties:
        peer:
          type: string
          description: The peer's address.
      required:
      - peer
    NewCeremonyJson:
      type: object
      description: A request to start a ceremony.
      properties:
        circuit:
          type: string
          description: The name of a circuit that `GET /ceremony` lists.
        participants:
          type: array
          description: The addresses of the participants.
          items:
            type: string
        cyclesPerTurn:
          type:
          - integer
          - 'null'
          format: int32
          description: How many proof cycles a participant has for its turn. The default is 30.
      required:
      - circuit
      - participants
    NewFollowJson:
      type: object
      description: A request to follow a label, with the [options of a follow](gateway.md#follows).
      properties:
        action:
          type: string
          description: '`start` serves each version, and `seed` holds and offers it.'
          enum:
          - start
          - seed
        link:
          type:
          - string
          - 'null'
          description: The zone's link, if the node has no name for the zone. Without it, an existing follow keeps its own.
        atNode:
          type:
          - boolean
          - 'null'
          description: Whether the site is served at the node's own address instead of a hidden one. This is the option `public`.
        listed:
          type:
          - boolean
          - 'null'
          description: Whether a hidden site fetches in public, which reveals its host.
        allow:
          type:
          - string
          - 'null'
          description: The permissions that a version may ask for, such as `clock,random`.
        require:
          type: array
          description: The keys or programs of which one must prove each version. If there are none, an existing follow keeps its own.
          items:
            type: string
        delay:
          type:
          - string
          - 'null'
          description: The wait before a switch, as a time such as `10m` or a range such as `1m..10m`.
        probe:
          type:
          - string
          - 'null'
          description: The path that a version must answer before it is served.
        live:
          type:
          - boolean
          - 'null'
          description: Whether the node waits for changes at a mirror even while the zone is quiet.
        dropRequire:
          type:
          - boolean
          - 'null'
          description: Whether an existing follow is to stop requiring a proof.
        report:
          type:
          - boolean
          - 'null'
          description: Whether the node tells the holders of the zone's link how the follow stands. A hidden site cannot.
        reportAs:
          type:
          - string
          - 'null'
          description: The name in those reports, instead of the machine's host name.
        direct:
          type:
          - boolean
          - 'null'
          description: Whether fetches skip the relays, which shows this node's id and address to each source. A hidden site cannot.
        listen:
          type:
          - string
          - 'null'
          description: Where a site also answers ordinary HTTP, such as "8080" (on loopback) or "0.0.0.0:8080".
        replica:
          type:
          - boolean
          - 'null'
          description: With `report`, whether this server may be removed at any time, so that its silence holds no rollout up.
      required:
      - action
    NewLinkJson:
      type: object
      description: A request to connect to a node.
      properties:
        endpoint:
          type: string
          description: The node's `host` or `host:port`.
      required:
      - endpoint
    NewOperatorEventJson:
      type: object
      description: An operator event to send, within [these limits](cli.md#operator-events).
      properties:
        type:
          type:
          - string
          - 'null'
          description: The event's type, which readers filter as its topic. The default is `notice`.
        text:
          type: string
          description: One line of text.
        attributes:
          type:
          - object
          - 'null'
          additionalProperties:
            type: string
          description: Further values, by name. None may be named `text`.
      required:
      - text
    NewPeerNameJson:
      type: object
      description: A request to name a node.
      properties:
        name:
          type: string
          description: Up to 32 letters, digits, blanks, dots, apostrophes, hyphens or underscores.
      required:
      - name
    NewPeerReportJson:
      type: object
      description: A report that a node has misbehaved.
      properties:
        reason:
          type: string
          description: One line of at most 200 bytes, which stays on this node.
      required:
      - reason
    NewQrCodeJson:
      type: object
      description: A request for a QR code.
      properties:
        text:
          type: string
          description: The ASCII text to encode.
      required:
      - text
    NewReceiptJson:
      type: object
      description: A request to make a receipt.
      properties:
        capsuleId:
          type: string
          description: The capsule that the receipt is about.
        kind:
          type: string
          description: What this node did with the capsule.
          enum:
          - executed
          - host-run
          - published
          - relayed
          - seeded
        anonymous:
          type:
          - boolean
          - 'null'
          description: True insists on an anonymous receipt, and false asks for a named one. By default, a ring's member gets an anonymous one.
        evidenceId:
          type:
          - string
          - 'null'
          description: For a host run, a proved capsule that begins with the run's statement.
      required:
      - capsuleId
      - kind
    NewReleaseJson:
      type: object
      description: A request that a label name an uploaded capsule.
      properties:
        capsuleId:
          type: string
          description: The id of a capsule that was uploaded for this label.
        retain:
          type:
          - integer
          - 'null'
          format: int32
          description: How many releases the label keeps from now on. 0 keeps all, and null changes nothing.
        allowShrink:
          type:
          - boolean
          - 'null'
          description: Whether to accept a release that is empty or has lost most of its files.
        allowOlder:
          type:
          - boolean
          - 'null'
          description: Whether to accept a publish that began before the label's latest change.
        noPatches:
          type:
          - boolean
          - 'null'
          description: Whether to move the label without making patches.
        approvals:
          type: array
          description: The text of each file that `mesh approval sign` has written.
          items:
            type: string
        retry:
          type:
          - string
          - 'null'
          description: The whole or short id of the label's release with the same bytes, if that one has failed or was undone.
      required:
      - capsuleId
    NewServiceJson:
      type: object
      description: A request to expose a service.
      properties:
        targetPort:
          type: integer
          format: int32
          description: The port on which the service listens.
        port:
          type:
          - integer
          - 'null'
          format: int32
          description: The port at which the mesh reaches the service. The default is 80.
        atNode:
          type:
          - boolean
          - 'null'
          description: Whether the service has the node's own address instead of a hidden one.
        clients:
          type: array
          description: The keys of the only clients that can reach the service. Without any, everyone can.
          items:
            type: string
        targetHost:
          type:
          - string
          - 'null'
          description: One of `mesh.gateway.service-hosts`. The default is this machine.
        reducedAnonymity:
          type:
          - boolean
          - 'null'
          description: Whether to accept a hidden address in a mesh that cannot hide its host.
      required:
      - targetPort
    NewTokenJson:
      type: object
      description: The token that has replaced the node's admin token or read token.
      properties:
        secret:
          type: string
          description: The bearer token.
      required:
      - secret
    NewsJson:
      type: object
      description: The end of a wait for a zone's next version.
      properties:
        newer:
          type: boolean
          description: Whether another node reports a newer version. Only a new read shows whether that is true.
        waited:
          type: boolean
          description: False if no node agreed to wait for a version, so that the caller has to poll.
        metered:
          type: boolean
          description: Whether the node's connection is metered, so that the caller should rather poll.
      required:
      - metered
      - newer
      - waited
    NodeDiscoveredAttributes:
      type: object
      description: The attributes of an event of the type `node-discovered`, which the node keeps on disk. This node has heard of another one.
      properties:
        node:
          type: string
          description: the other node's address; missing if that node is unknown
        channel:
          type: string
          description: how this node heard of the other, such as beacon or invitation
    NodeEvent:
      type: object
      description: Something that happened on this node. It is the `data` of one server-sent event.
      properties:
        id:
          type: integer
          format: int64
          description: A number that rises with each event, also over a restart. A gap has the id after which events are missing.
        type:
          type: string
          description: The event's type. The schema of its attributes says what it means.
          enum:
          - gap
          - operator-event
          - link-up
          - link-down
          - node-discovered
          - trust-changed
          - capsule-published
          - capsule-learned
          - capsule-received
          - capsule-removed
          - capsule-evicted
          - content-found
          - chunk-damaged
          - capsule-running
          - capsule-stopped
          - receipt-verified
          - double-signalled
          - transfer-started
          - transfer-done
          - transfer-failed
          - patch-failed
          - holder-refused
          - capsule-announced
          - roots-agree
          - roots-differ
          - reconciled
          - circuit-ready
          - circuit-draining
          - circuit-closed
          - gossip-item
        atMillis:
          type: integer
          format: int64
          description: When the event happened.
        attributes:
          type: object
          additionalProperties:
            type: string
          description: The event's attributes. Each type has a schema for them, such as LinkUpAttributes.
        operatorEvent:
          anyOf:
          - $ref: '#/components/schemas/OperatorEventJson'
          - type: 'null'
          description: The content of an event of the type `operator-event`, and otherwise null.
      required:
      - atMillis
      - attributes
      - id
      - type
    NodeJson:
      type: object
      description: A node on the map of the network.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        shortName:
          type: string
          description: The first characters of the node's address.
        linked:
          type: boolean
          description: Whether this node is connected to that node.
        trust:
          $ref: '#/components/schemas/TrustJson'
          description: How far this node trusts it.
        self:
          type: boolean
          description: Whether it is this node.
      required:
      - linked
      - onionAddress
      - self
      - shortName
      - trust
    OperatorEventAttributes:
      type: object
      description: The attributes of an event of the type `operator-event`, which the node keeps on disk. A node has sent an operator event, which the field operatorEvent contains.
      properties:
        eventId:
          type: string
          description: the id of the operator event, which is the same on all nodes
        issuer:
          type: string
          description: the address of the node that has sent the operator event
        topic:
          type: string
          description: the type of the operator event
    OperatorEventJson:
      type: object
      description: A signed notice from one node to all nodes.
      properties:
        eventId:
          type: string
          description: The event's id, which is the same on all nodes.
        issuer:
          type: string
          description: The address of the node that has sent the event.
        own:
          type: boolean
          description: Whether this node has sent it.
        atMillis:
          type: integer
          format: int64
          description: When the event was sent, by the issuer's clock.
        heardAtMillis:
          type: integer
          format: int64
          description: When this node received the event.
        type:
          type: string
          description: The event's type, which readers filter as its topic.
        text:
          type: string
          description: The event's text.
        attributes:
          type: object
          additionalProperties:
            type: string
          description: The event's other values, by name.
        postQuantum:
          type:
          - boolean
          - 'null'
          description: Whether the key that is pinned for the issuer has signed the event too.
      required:
      - atMillis
      - attributes
      - eventId
      - heardAtMillis
      - issuer
      - own
      - text
      - type
    OverlayJson:
      type: object
      description: The state of the Tor or Anyone daemon.
      properties:
        network:
          type: string
          description: The overlay network, or empty if there is none.
          enum:
          - tor
          - anyone
          - ''
        only:
          type: boolean
          description: Whether the node connects only through the overlay.
        control:
          type: string
          description: The address of the daemon's control port.
        version:
          type: string
          description: The daemon's version, or empty while it does not answer.
        trouble:
          type: string
          description: Why the daemon cannot be used, or empty.
        address:
          type: string
          description: This node's address in the overlay, or empty while no daemon answers.
        reachableSinceMillis:
          type: integer
          format: int64
          description: Since when that address has been reachable, or 0 while it is not.
        links:
          type: integer
          format: int32
          description: How many connections go over the overlay or a bridge.
        services:
          type: array
          description: The services that have an address in the overlay.
          items:
            $ref: '#/components/schemas/OverlayServiceJson'
      required:
      - address
      - control
      - links
      - network
      - only
      - reachableSinceMillis
      - services
      - trouble
      - version
    OverlayServiceJson:
      type: object
      description: A service with an address in the overlay.
      properties:
        id:
          type: string
          description: The service's id.
        address:
          type: string
          description: The address in the overlay, or empty while the daemon is unavailable.
        port:
          type: integer
          format: int32
          description: The port at which the overlay reaches the service.
        targetPort:
          type: integer
          format: int32
          description: The port on which the service listens.
        reachable:
          type: boolean
          description: Whether the address can be reached.
      required:
      - address
      - id
      - port
      - reachable
      - targetPort
    PageBanJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/BanJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageCapsuleJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/CapsuleJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together. It ignores the filters.
      required:
      - items
      - total
    PageCircuitJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/CircuitJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageDirectMirrorJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/DirectMirrorJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageFollowJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/FollowJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageGrantJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/GrantJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageJobJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/JobJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageMemberJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/MemberJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageMirrorJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/MirrorJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageMirroredZoneJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/MirroredZoneJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageNameJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/NameJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageOperatorEventJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/OperatorEventJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PagePeerJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/PeerJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PagePeerNameJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/PeerNameJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PagePinJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/PinJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PagePublishTokenJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/PublishTokenJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageReceiptJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/ReceiptJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageRingJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/RingJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageRolloutJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/RolloutJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageRunJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/RunJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageRunningJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/RunningJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageScoreJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/ScoreJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageSettingJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/SettingJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageTrafficJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/TrafficJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageTransferJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/TransferJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PageZoneJson:
      type: object
      description: A part of a list.
      properties:
        items:
          type: array
          description: The items of this page.
          items:
            $ref: '#/components/schemas/ZoneJson'
        nextCursor:
          type:
          - string
          - 'null'
          description: The `cursor` for the next page, or null on the last one.
        total:
          type: integer
          format: int32
          description: The number of items on all pages together.
      required:
      - items
      - total
    PatchFailedAttributes:
      type: object
      description: The attributes of an event of the type `patch-failed`, which the node keeps on disk. A patch has failed, so the fetch downloads the whole capsule.
      properties:
        transferId:
          type: string
          description: the transfer's id
        capsuleId:
          type: string
          description: the capsule's id
        reason:
          type: string
          description: a short cause, such as idle-timeout
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    PatchProgressJson:
      type: object
      description: How far the node has come with the patches of a release.
      properties:
        finished:
          type: boolean
          description: Whether nothing is left to do.
        queued:
          type: boolean
          description: Whether the node is working on another release.
        doneBytes:
          type: integer
          format: int64
          description: How many bytes have been encoded.
        totalBytes:
          type: integer
          format: int64
          description: The release's size, counted once for each patch. It is 0 unless the work is running.
        problem:
          type:
          - string
          - 'null'
          description: Why a patch is missing, or null.
      required:
      - doneBytes
      - finished
      - queued
      - totalBytes
    PathJson:
      type: object
      description: A circuit on the map of the network.
      properties:
        path:
          type: array
          description: The addresses of the hops, with the destination last.
          items:
            type: string
        state:
          type: string
          description: A circuit that is `draining` takes no new streams.
          enum:
          - building
          - ready
          - draining
        postQuantum:
          type: array
          description: For each hop of the path, whether its pinned ML-DSA key has signed the onion key that was used.
          items:
            type: boolean
      required:
      - path
      - postQuantum
      - state
    PeerJson:
      type: object
      description: A node that this node is connected to, knows of or has banned.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        shortName:
          type: string
          description: The first characters of the node's address.
        linked:
          type: boolean
          description: Whether this node is connected to that node.
        inbound:
          type:
          - boolean
          - 'null'
          description: Whether the peer has dialled, or null if it is not connected.
        postQuantum:
          type:
          - boolean
          - 'null'
          description: Whether the peer has proved a post-quantum key, or null if it is not connected.
        remoteAddress:
          type:
          - string
          - 'null'
          description: The network address of the connection's other end, or null if there is no connection.
        rttMillis:
          type:
          - number
          - 'null'
          format: double
          description: The round-trip time, or null if the peer is not connected or was not measured yet.
        bytesIn:
          type:
          - integer
          - 'null'
          format: int64
          description: The bytes received over the connection, or null if there is none.
        bytesOut:
          type:
          - integer
          - 'null'
          format: int64
          description: The bytes sent over the connection, or null if there is none.
        circuits:
          type:
          - integer
          - 'null'
          format: int32
          description: How many circuits use the connection, or null if there is none.
        penalty:
          type:
          - integer
          - 'null'
          format: int32
          description: The sum of the peer's recent penalties, which `mesh.gateway.limits.penalty-limit` bounds. It is null if the peer is not connected.
        endpoints:
          type: array
          description: The addresses at which the node can be dialled.
          items:
            type: string
        channel:
          type: string
          description: How this node heard of the peer, such as `beacon` or `invitation`.
        heardAtMillis:
          type: integer
          format: int64
          description: When this node last heard of the peer.
        trust:
          $ref: '#/components/schemas/TrustJson'
          description: How far this node trusts the peer.
      required:
      - channel
      - endpoints
      - heardAtMillis
      - linked
      - onionAddress
      - shortName
      - trust
    PeerNameJson:
      type: object
      description: The name that the operator has given to a node.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        name:
          type: string
          description: The name.
      required:
      - name
      - onionAddress
    PeerRootJson:
      type: object
      description: The state root that a peer last reported.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        root:
          type: string
          description: The peer's root.
        agrees:
          type: boolean
          description: Whether it equals this node's root.
        heardAtMillis:
          type: integer
          format: int64
          description: When the peer reported it.
        difference:
          type: string
          description: Why the roots differ, or empty if they are equal.
      required:
      - agrees
      - difference
      - heardAtMillis
      - onionAddress
      - root
    PinJson:
      type: object
      description: The post-quantum key that a node must prove.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        keyHash:
          type: string
          description: The key's hash.
        source:
          type: string
          description: Whether the key came from a connection that the other node dialled, from one that this node dialled, or from an invitation.
          enum:
          - inbound
          - outbound
          - invitation
        refusedLinks:
          type: integer
          format: int64
          description: How many connections were refused since this node's start because they lacked the key.
      required:
      - keyHash
      - onionAddress
      - refusedLinks
      - source
    PlannedReleaseJson:
      type: object
      description: A release before its upload. The node checks only what is given.
      properties:
        ticket:
          type:
          - integer
          - 'null'
          format: int64
          description: The ticket from `POST /rollouts/{name}/begin`.
        bytes:
          type:
          - integer
          - 'null'
          format: int64
          description: The size of the upload.
        files:
          type:
          - integer
          - 'null'
          format: int32
          description: The number of files and links, without folders.
        retain:
          type:
          - integer
          - 'null'
          format: int32
          description: The value of `retain` that the release will set.
        allowShrink:
          type:
          - boolean
          - 'null'
          description: Whether to accept a release that is empty or has lost most of its files.
        allowOlder:
          type:
          - boolean
          - 'null'
          description: Whether to accept a publish that began before the label's latest change.
    PreparationJson:
      type: object
      description: How far the node has come with preparing a program or web capsule.
      properties:
        stage:
          type: string
          description: '`loading` means that the capsule is being copied into its sandbox.'
          enum:
          - none
          - fetching
          - loading
          - compiling
          - ready
        loadedBytes:
          type: integer
          format: int64
          description: How much of the capsule has been loaded.
        totalBytes:
          type: integer
          format: int64
          description: The capsule's size, or 0 before it is loaded.
      required:
      - loadedBytes
      - stage
      - totalBytes
    PriceJson:
      type: object
      description: What the operator asks in money, and pays at most.
      properties:
        method:
          type: string
          description: The method of payment.
        currency:
          type: string
          description: The currency of `amount`.
        amount:
          type: integer
          format: int64
          description: The price of 2²⁰ units, in the currency's smallest denomination.
      required:
      - amount
      - currency
      - method
    Problem:
      type: object
      description: Why the node has refused a call (RFC 9457).
      properties:
        type:
          type: string
          description: A URN that ends with `code`.
        title:
          type: string
          description: The reason phrase of the status.
        status:
          type: integer
          format: int32
          description: The HTTP status.
        code:
          type: string
          description: One of the [stable codes](rest.md#problems).
        detail:
          type: string
          description: An explanation for people, whose wording may change.
      required:
      - code
      - detail
      - status
      - title
      - type
    ProcessJson:
      type: object
      description: A process of the node.
      properties:
        layers:
          type: array
          description: The layers that run in the process.
          items:
            type: string
        cpuPercent:
          type: number
          format: double
          description: The average use of the processor since the previous measurement. 100 is one core.
        memoryBytes:
          type: integer
          format: int64
          description: The resident memory, or 0 on systems other than Linux.
        memoryLimitBytes:
          type: integer
          format: int64
          description: The container's limit, or else the memory of the machine.
        heapBytes:
          type: integer
          format: int64
          description: The used part of the JVM's heap.
        heapLimitBytes:
          type: integer
          format: int64
          description: The largest size of the JVM's heap.
      required:
      - cpuPercent
      - heapBytes
      - heapLimitBytes
      - layers
      - memoryBytes
      - memoryLimitBytes
    PromotionJson:
      type: object
      description: A request that a label name the capsule of another label.
      properties:
        from:
          type: string
          description: The other label, as `LABEL.ZONE`.
        retain:
          type:
          - integer
          - 'null'
          format: int32
          description: How many releases the label keeps from now on. 0 keeps all, and null changes nothing.
        allowShrink:
          type:
          - boolean
          - 'null'
          description: Whether to accept a release that is empty or has lost most of its files.
        allowMissing:
          type:
          - boolean
          - 'null'
          description: Whether to accept a capsule that the node does not know, or that nobody offers any more.
        noPatches:
          type:
          - boolean
          - 'null'
          description: Whether to move the label without making patches.
        approvals:
          type: array
          description: The text of each file that `mesh approval sign` has written.
          items:
            type: string
        ifComplete:
          type:
          - boolean
          - 'null'
          description: Whether to refuse a release whose rollout under the other label has not completed.
        capsuleId:
          type:
          - string
          - 'null'
          description: The whole or short id of the release to promote. The node refuses if `from` names another one.
        retry:
          type:
          - string
          - 'null'
          description: The whole or short id of a release that is to be promoted although it has failed or was undone.
        ifCurrent:
          type:
          - string
          - 'null'
          description: The whole or short id of the release that the promotion is to replace, or an empty text for a label without one.
      required:
      - from
    ProofFields:
      type: object
      description: A prover's files. A circuit has `proof`, `key`, `inputs` and `hashInputs`, and a zkVM has `proof`, `program` and `journal`.
      properties:
        proof:
          type: string
          format: binary
          description: The prover's file with the proof.
        key:
          type: string
          format: binary
          description: The circuit's verification key.
        inputs:
          type: string
          format: binary
          description: The circuit's public inputs.
        hashInputs:
          type: string
          description: Which inputs hold the content's SHA-256, as for the option `--hash-inputs` of `mesh capsule publish`.
        program:
          type: string
          description: The zkVM's program, as for the option `--program` of `mesh capsule publish`.
        journal:
          type: string
          format: binary
          description: The program's output.
        sha256:
          type: string
          description: The content's hash, as 64 hexadecimal digits.
      required:
      - proof
    PublishTicketJson:
      type: object
      description: The answer to the beginning of a publish.
      properties:
        ticket:
          type: integer
          format: int64
          description: A number that orders this publish among the label's changes.
        capsuleName:
          type:
          - string
          - 'null'
          description: The name of the label's latest capsule, which the next one should keep. It is null if there is none.
        closed:
          type: boolean
          description: Whether the mesh needs a realm key.
        needsApprovals:
          type: boolean
          description: Whether the label moves only with approvals.
        failedCapsuleId:
          type:
          - string
          - 'null'
          description: The label's capsule if a server has refused it, and otherwise null.
        nextCycleInMillis:
          type: integer
          format: int64
          description: The time until the next proof cycle, after which an upload of the same content gets a new id.
      required:
      - closed
      - needsApprovals
      - nextCycleInMillis
      - ticket
    PublishTokenJson:
      type: object
      description: A token with limited rights, without its secret.
      properties:
        tokenId:
          type: string
          description: The token's id.
        scope:
          type: string
          description: Which [calls](rest.md#authentication) the token allows.
          enum:
          - publish
          - manager
        label:
          type: string
          description: The label, as `LABEL.ZONE`. It is empty for a manager token.
        description:
          type: string
          description: The operator's note, which may be empty.
        createdAtMillis:
          type: integer
          format: int64
          description: When the token was created.
      required:
      - createdAtMillis
      - description
      - label
      - scope
      - tokenId
    PublishedJson:
      type: object
      description: A capsule that was just published.
      properties:
        capsule:
          $ref: '#/components/schemas/CapsuleJson'
          description: The capsule.
        receipt:
          $ref: '#/components/schemas/ReceiptJson'
          description: The receipt for publishing it.
      required:
      - capsule
      - receipt
    QrCodeJson:
      type: object
      description: A QR code with its margin.
      properties:
        qrCode:
          type:
          - string
          - 'null'
          description: Lines of 1 (dark) and 0, or null if the text is too long.
    RadioJson:
      type: object
      description: What the radio hears and sends.
      properties:
        ports:
          type: array
          description: The modems and receivers.
          items:
            $ref: '#/components/schemas/RadioPortJson'
        stations:
          type: array
          description: The stations that were heard.
          items:
            $ref: '#/components/schemas/StationJson'
        objects:
          type: array
          description: The objects in progress, and then the last 16 that were completed.
          items:
            $ref: '#/components/schemas/AirObjectJson'
        broadcasts:
          type: array
          description: The running broadcasts.
          items:
            $ref: '#/components/schemas/BroadcastJson'
      required:
      - broadcasts
      - objects
      - ports
      - stations
    RadioPortJson:
      type: object
      description: A modem or receiver.
      properties:
        name:
          type: string
          description: The port's name.
        address:
          type: string
          description: The device or network address.
        trouble:
          type: string
          description: Why the port does not work, or empty.
        transmits:
          type: boolean
          description: Whether the port can send.
        framesIn:
          type: integer
          format: int64
          description: How many frames were received.
        framesOut:
          type: integer
          format: int64
          description: How many frames were sent.
        airtimeUsedMillis:
          type: integer
          format: int64
          description: The time spent transmitting in the last hour.
        airtimeLeftMillis:
          type: integer
          format: int64
          description: How much longer the port may transmit now.
      required:
      - address
      - airtimeLeftMillis
      - airtimeUsedMillis
      - framesIn
      - framesOut
      - name
      - transmits
      - trouble
    ReadJson:
      type: object
      description: What a link or name means at one moment. A read of files stays with that version.
      properties:
        readId:
          type: string
          description: The read's id. For a label, this and the zone's id, version and expiry are given only with `follow`.
        kind:
          type: string
          description: What the link leads to. `labels` is a zone without files.
          enum:
          - folder
          - file
          - labels
          - capsule
          - service
          - node
        target:
          type:
          - string
          - 'null'
          description: The id or address of a capsule, service or node, and otherwise null.
        path:
          type: string
          description: The path within the zone or capsule, or the name of a zone's only file. The sender chooses it, so check it before you write a file.
        zoneId:
          type:
          - string
          - 'null'
          description: The zone's id, which is a hash and gives no access.
        version:
          type:
          - string
          - 'null'
          description: The zone's version, as `EPOCH.REVISION`, or null.
        expiresAtMillis:
          type: integer
          format: int64
          description: When that version expires.
        confirmed:
          type: boolean
          description: False if no other node has confirmed this version, or a label that led to it.
        contentId:
          type: string
          description: A value that is equal for two reads if they give the same archive.
        entries:
          type: integer
          format: int32
          description: The number of files and folders in the archive.
        bytes:
          type: integer
          format: int64
          description: The size of the files.
        fetchedBytes:
          type: integer
          format: int64
          description: How much has been fetched from other nodes so far.
        labels:
          type: object
          additionalProperties:
            type: string
          description: The targets of the zone's labels, by label. For a followed label, it has only those that end in `--approvals`.
        failure:
          type:
          - string
          - 'null'
          description: Why the last download broke off, or null.
        directMirror:
          type:
          - string
          - 'null'
          description: The mirror that is read without relays, and so sees this node, or null.
        confirmedTimeMillis:
          type: integer
          format: int64
          description: The node's time if its peers agree with it, and otherwise 0.
        folderName:
          type:
          - string
          - 'null'
          description: The name that the owner has given to the shared folder, or null.
      required:
      - bytes
      - confirmed
      - confirmedTimeMillis
      - contentId
      - entries
      - expiresAtMillis
      - fetchedBytes
      - kind
      - labels
      - path
      - readId
    RealmJson:
      type: object
      description: Whether the mesh is closed, and who accepts which realm key. It contains fingerprints, and never a key.
      properties:
        closed:
          type: boolean
          description: Whether the mesh needs a realm key.
        keys:
          type: array
          description: The fingerprints of this node's keys, with the preferred one first.
          items:
            type: string
        fileProblem:
          type:
          - string
          - 'null'
          description: Why the key file is unusable, or null.
        complete:
          type: boolean
          description: False if the table of members is full.
        members:
          type: array
          description: The other nodes of the whole mesh, including those that are offline.
          items:
            $ref: '#/components/schemas/RealmMemberJson'
      required:
      - closed
      - complete
      - keys
      - members
    RealmMemberJson:
      type: object
      description: The realm keys that another node accepts.
      properties:
        node:
          type: string
          description: The node's address.
        state:
          type: string
          description: How its keys compare with this node's.
          enum:
          - current
          - lacking
          - extra
          - excluded
        keys:
          type: array
          description: The fingerprints of its keys.
          items:
            type: string
        linked:
          type: boolean
          description: Whether this node is connected to that node.
        reportedAtMillis:
          type:
          - integer
          - 'null'
          format: int64
          description: When the node reported its keys. It is null for a peer without a report, such as a temporary node.
      required:
      - keys
      - linked
      - node
      - state
    ReceiptJson:
      type: object
      description: A proof receipt, with what it is worth.
      properties:
        receiptId:
          type: string
          description: The receipt's id.
        system:
          type: string
          description: The proof system with which the receipt was made.
        capsuleId:
          type: string
          description: The capsule that the receipt is about.
        kind:
          type: string
          description: What the prover attests.
          enum:
          - executed
          - host-run
          - published
          - relayed
          - seeded
          - proved
        cycle:
          type: integer
          format: int64
          description: The proof cycle in which the receipt was made.
        expiresCycle:
          type: integer
          format: int64
          description: The proof cycle in which the receipt expires.
        prover:
          type: string
          description: The prover's address, or empty if an anonymous member of a ring made the receipt.
        slot:
          type: string
          description: The prover's slot that the receipt uses, or empty if the prover is named.
        anchor:
          type: string
          description: The hash with which the prover closed its last proof cycle, or zeros if that would name an anonymous prover.
        evidenceId:
          type: string
          description: The capsule that a host run names as evidence, or empty. Only `GET /receipts/{id}/evidence` checks it.
        encoded:
          type: string
          description: The receipt's bytes as hexadecimal digits.
        proves:
          type: array
          description: Sentences that say what the receipt proves. There are none in a list of receipts, or in the answer to a publish.
          items:
            type: string
        doesNotProve:
          type: array
          description: Sentences that say what the receipt does not prove. There are none in a list of receipts, or in the answer to a publish.
          items:
            type: string
      required:
      - anchor
      - capsuleId
      - cycle
      - doesNotProve
      - encoded
      - evidenceId
      - expiresCycle
      - kind
      - prover
      - proves
      - receiptId
      - slot
      - system
    ReceiptVerifiedAttributes:
      type: object
      description: The attributes of an event of the type `receipt-verified`, which the node keeps on disk. This node has verified and stored a receipt.
      properties:
        receiptId:
          type: string
          description: the receipt's id
        capsuleId:
          type: string
          description: the capsule's id
        kind:
          type: string
          description: the kind of the receipt or of the gossip item
    ReceivedJson:
      type: object
      description: The result of reading a file of frames.
      properties:
        objects:
          type: array
          description: The objects in the file.
          items:
            $ref: '#/components/schemas/AirObjectJson'
      required:
      - objects
    ReconciledAttributes:
      type: object
      description: The attributes of an event of the type `reconciled`, which the node keeps in memory. A peer has supplied missing records.
      properties:
        peer:
          type: string
          description: the peer's address
        records:
          type: string
          description: the number of records
    RecoveryJson:
      type: object
      description: The result of asking the mirrors for keys.
      properties:
        warnings:
          type: array
          description: Sentences that say what could not be recovered.
          items:
            type: string
      required:
      - warnings
    ReleaseCostJson:
      type: object
      description: How many bytes one follower downloads for a release, including the padding.
      properties:
        updateBytes:
          type: integer
          format: int64
          description: The download of a follower that has the previous release, or 0 if there is no such release.
        firstDownloadBytes:
          type: integer
          format: int64
          description: The download of a follower that has no release yet.
        unpatchedBytes:
          type: integer
          format: int64
          description: The download of the whole capsule.
      required:
      - firstDownloadBytes
      - unpatchedBytes
      - updateBytes
    ReleaseFileJson:
      type: object
      description: What a release file has brought.
      properties:
        label:
          type:
          - string
          - 'null'
          description: The label without its zone's name, or null if the file carries a capsule by itself.
        capsuleId:
          type: string
          description: The id of the release.
        name:
          type: string
          description: The capsule's name.
        version:
          type: string
          description: The capsule's version.
        length:
          type: integer
          format: int64
          description: The capsule's length in bytes.
        hasApprovals:
          type: boolean
          description: Whether approvals came with the release. Each follow checks them itself.
        listed:
          type: boolean
          description: Whether the node offers the release to other nodes.
        repeated:
          type: boolean
          description: Whether the label's last file had brought the same release.
        follows:
          type: array
          description: The names of this node's follows of the label, which now read it.
          items:
            type: string
      required:
      - capsuleId
      - follows
      - hasApprovals
      - length
      - listed
      - name
      - repeated
      - version
    ReleaseHistoryJson:
      type: object
      description: The moves of a label.
      properties:
        name:
          type: string
          description: The label, as `LABEL.ZONE`.
        retain:
          type: integer
          format: int32
          description: How many releases the label keeps, or 0 if it keeps all.
        revisions:
          type: array
          description: The revisions that the node remembers, oldest first.
          items:
            $ref: '#/components/schemas/RevisionJson'
        approval:
          anyOf:
          - $ref: '#/components/schemas/ApprovalJson'
          - type: 'null'
          description: The approvals that the label carries now, or null.
      required:
      - name
      - retain
      - revisions
    RerunJson:
      type: object
      description: The result of repeating an attested run.
      properties:
        verdict:
          type: string
          description: How the results compare.
          enum:
          - same
          - differs
          - cannot-tell
        sentence:
          type: string
          description: The result, for people.
        recordId:
          type: string
          description: The id of the capsule with the run's record.
      required:
      - recordId
      - sentence
      - verdict
    RevisionJson:
      type: object
      description: One move of a label.
      properties:
        revision:
          type: integer
          format: int64
          description: The number of the move, counted from 1.
        atMillis:
          type: integer
          format: int64
          description: When the label moved.
        capsuleId:
          type: string
          description: The capsule's id.
        version:
          type: string
          description: The capsule's version, or empty if the node has never known the capsule.
        bytes:
          type: integer
          format: int64
          description: The capsule's size, or 0 if it is unknown.
        cause:
          type: string
          description: What moved the label. `found` means that it moved [without a record](../spec/releases.md#the-history).
          enum:
          - publish
          - set
          - undo
          - promote
          - found
        source:
          type: string
          description: The revision that an undo restored, or the label that was promoted, and otherwise empty.
        current:
          type: boolean
          description: Whether the label is at this revision now.
        held:
          type: boolean
          description: Whether this node has a copy of the capsule.
        cost:
          anyOf:
          - $ref: '#/components/schemas/ReleaseCostJson'
          - type: 'null'
          description: What followers had to download when the label moved, or null if that is unknown.
        outcome:
          type:
          - string
          - 'null'
          description: The outcome of the rollout, or null if no server has reported. An `unhealthy` release has failed after it completed.
          enum:
          - pending
          - complete
          - failed
          - unhealthy
          - null
        visibility:
          type:
          - string
          - 'null'
          description: Whether only the holders of the zone's link can read the capsule, or every node. It is null if the node does not know the capsule.
          enum:
          - private
          - public
          - null
      required:
      - atMillis
      - bytes
      - capsuleId
      - cause
      - current
      - held
      - revision
      - source
      - version
    RingJson:
      type: object
      description: A set of proof keys among which the maker of an anonymous receipt hides.
      properties:
        root:
          type: string
          description: The hash that identifies the ring.
        epoch:
          type: integer
          format: int64
          description: The epoch for which the ring was proposed.
        members:
          type: integer
          format: int32
          description: How many members the ring has.
        cold:
          type: boolean
          description: Whether the ring is not yet backed by trust.
        chosen:
          type: boolean
          description: Whether this node proves with the ring.
        threshold:
          type: number
          format: double
          description: The score that the members have in the proposer's view, or 0 if the ring is cold.
        proposers:
          type: array
          description: The addresses of the nodes that have proposed the ring.
          items:
            type: string
      required:
      - chosen
      - cold
      - epoch
      - members
      - proposers
      - root
      - threshold
    RolloutJson:
      type: object
      description: A label of this node that has had a release.
      properties:
        name:
          type: string
          description: The label, as `LABEL.ZONE`.
        latest:
          $ref: '#/components/schemas/RevisionJson'
          description: The newest revision, which is not current if the label was removed or names no capsule now.
      required:
      - latest
      - name
    RolloutServerJson:
      type: object
      description: One follow that reports. Its texts come from the follower.
      properties:
        id:
          type: string
          description: An id that stays the same for this follow of this node.
        name:
          type: string
          description: The name under which the server reports.
        node:
          type: string
          description: The address of the node that has signed the report.
        action:
          type: string
          description: What the server says that it does with each version. An honest server says `start`, `seed` or `folder`.
        state:
          type: string
          description: The server's [state in the rollout](../spec/reports.md#the-status).
          enum:
          - failed
          - silent
          - behind
          - updating
          - waiting
          - current
        wanted:
          type:
          - string
          - 'null'
          description: The id of the capsule that the server last saw under the label, or null.
        running:
          type:
          - string
          - 'null'
          description: The id of the capsule that the server runs, or null.
        version:
          type: string
          description: The publisher's text for the version of the running capsule.
        reason:
          type:
          - string
          - 'null'
          description: Why the wanted capsule does not run, or null.
        reportedAtMillis:
          type: integer
          format: int64
          description: When the report was made, by the server's clock.
        cloned:
          type: boolean
          description: Whether the node reports from several copies of one data folder.
        policy:
          type:
          - string
          - 'null'
          description: The first 8 digits of the newest policy that the server has accepted, or null if it requires none.
        approvalExpiresAtMillis:
          type: integer
          format: int64
          description: When the newest approvals that the server has accepted expire, or 0.
      required:
      - action
      - approvalExpiresAtMillis
      - cloned
      - id
      - name
      - node
      - reportedAtMillis
      - state
      - version
    RolloutStatusJson:
      type: object
      description: How far the reporting servers have come with the capsule that a label names.
      properties:
        name:
          type: string
          description: The label, as `LABEL.ZONE`.
        capsuleId:
          type: string
          description: The capsule that the label names.
        state:
          type: string
          description: The state of the rollout. Only `complete` is a success.
          enum:
          - complete
          - pending
          - failed
          - overflow
        summary:
          type: string
          description: The state, for people.
        current:
          type: integer
          format: int32
          description: How many servers run the capsule.
        overflow:
          type: boolean
          description: Whether reports are missing for lack of room.
        storesAsked:
          type: integer
          format: int32
          description: How many directories and mirrors may have reports.
        storesRead:
          type: integer
          format: int32
          description: How many of those have answered.
        servers:
          type: array
          description: The servers, beginning with those that need attention.
          items:
            $ref: '#/components/schemas/RolloutServerJson'
        unconfirmed:
          type: integer
          format: int32
          description: How many servers have yet to answer this wait with a fresh report.
        accepted:
          type: array
          description: The addresses of the nodes whose reports count.
          items:
            type: string
        missing:
          type: array
          description: The accepted nodes that have not reported.
          items:
            type: string
        ignored:
          type: integer
          format: int32
          description: How many servers belong to other nodes.
        unaccepted:
          type: array
          description: The servers that belong to other nodes.
          items:
            $ref: '#/components/schemas/RolloutServerJson'
      required:
      - accepted
      - capsuleId
      - current
      - ignored
      - missing
      - name
      - overflow
      - servers
      - state
      - storesAsked
      - storesRead
      - summary
      - unaccepted
      - unconfirmed
    RootKeyJson:
      type: object
      description: A zone's root key.
      properties:
        key:
          type:
          - string
          - 'null'
          description: The unencrypted key in Base64. If a request omits it, the node uses its own copy.
    RootsAgreeAttributes:
      type: object
      description: The attributes of an event of the type `roots-agree`, which the node keeps in memory. A peer has the same records as this node.
      properties:
        peer:
          type: string
          description: the peer's address
    RootsDifferAttributes:
      type: object
      description: The attributes of an event of the type `roots-differ`, which the node keeps in memory. A peer's records differ from this node's.
      properties:
        peer:
          type: string
          description: the peer's address
    RootsJson:
      type: object
      description: The Merkle roots of this node's public state, and which peers agree.
      properties:
        root:
          type: string
          description: The root of the whole state.
        runningRoot:
          type: string
          description: The root of the running capsules, without hidden sites and program runs.
        manifestsRoot:
          type: string
          description: The root of the manifests.
        receiptsRoot:
          type: string
          description: The root of the receipts.
        running:
          type: integer
          format: int32
          description: The number of running capsules.
        manifests:
          type: integer
          format: int32
          description: The number of manifests.
        receipts:
          type: integer
          format: int32
          description: The number of receipts.
        cycle:
          type: integer
          format: int64
          description: The proof cycle.
        anchor:
          type: string
          description: The hash with which this node last closed a proof cycle.
        peers:
          type: array
          description: The roots that the peers last reported.
          items:
            $ref: '#/components/schemas/PeerRootJson'
      required:
      - anchor
      - cycle
      - manifests
      - manifestsRoot
      - peers
      - receipts
      - receiptsRoot
      - root
      - running
      - runningRoot
    RouteJson:
      type: object
      description: The way that a transfer's files take.
      properties:
        kind:
          type: string
          description: '`fallback` means that the files are relayed because the direct way failed.'
          enum:
          - none
          - direct
          - relayed
          - fallback
          - owner
        explanation:
          type: string
          description: Sentences on what limits the speed, and on what a faster choice would reveal.
      required:
      - explanation
      - kind
    RunJson:
      type: object
      description: One run of a program.
      properties:
        runId:
          type: string
          description: The run's id.
        capsuleId:
          type: string
          description: The capsule's id.
        state:
          type: string
          description: '`ended` means that the program exited by itself.'
          enum:
          - running
          - ended
          - failed
        exitCode:
          type:
          - integer
          - 'null'
          format: int32
          description: The program's exit status, or null unless it ended.
        steps:
          type: integer
          format: int64
          description: How many steps the program has used.
        mostSteps:
          type: integer
          format: int64
          description: The run's limit of steps.
        failure:
          type:
          - string
          - 'null'
          description: A clause that says why the run has failed, or null.
        startedAtMillis:
          type: integer
          format: int64
          description: When the run began.
        outputFiles:
          type:
          - integer
          - 'null'
          format: int32
          description: How many files and empty folders the program left in /out.
      required:
      - capsuleId
      - mostSteps
      - runId
      - startedAtMillis
      - state
      - steps
    RunStatementJson:
      type: object
      description: The line with which the evidence for a host run must begin.
      properties:
        text:
          type: string
          description: The line, with its line feed.
        cycle:
          type: integer
          format: int64
          description: The proof cycle that the line names.
        expiresCycle:
          type: integer
          format: int64
          description: The proof cycle before which the receipt must be made.
      required:
      - cycle
      - expiresCycle
      - text
    RunnableJson:
      type: object
      description: What kind of program a capsule is, and what it asks for.
      properties:
        kind:
          type: string
          description: The kind of capsule.
          enum:
          - program
          - web
          - site
        asks:
          type: array
          description: The permissions that it needs. They are `clock`, `random`, and `unconfined` if this system has no sandbox for it.
          items:
            type: string
        memoryMib:
          type: integer
          format: int32
          description: How much memory it may use.
      required:
      - asks
      - kind
      - memoryMib
    RunningJson:
      type: object
      description: A capsule that this node runs, or that an external runtime reports as running.
      properties:
        capsuleId:
          type: string
          description: The capsule's id.
        digest:
          type: string
          description: The digest of what runs.
        sinceMillis:
          type: integer
          format: int64
          description: Since when it has been running.
        reported:
          type: boolean
          description: Whether an external runtime has reported it.
        kind:
          type: string
          description: The kind of capsule, or empty if it was reported.
          enum:
          - program
          - web
          - site
          - ''
        address:
          type: string
          description: The address of a site or web capsule, and otherwise empty.
        localPort:
          type: integer
          format: int32
          description: The port at which it answers on this machine, or 0.
        replacedCapsuleId:
          type:
          - string
          - 'null'
          description: In the answer to a start, the earlier version whose address it has taken over. Otherwise it is null.
        expiresAtMillis:
          type:
          - integer
          - 'null'
          format: int64
          description: When the lease of a report ends, or null without a lease.
        postQuantumAddress:
          type: string
          description: The address that also names the post-quantum key of a hidden site or web capsule, and otherwise empty.
      required:
      - address
      - capsuleId
      - digest
      - kind
      - localPort
      - postQuantumAddress
      - reported
      - sinceMillis
    RunningReport:
      type: object
      description: A report that an external runtime runs a capsule.
      properties:
        digest:
          type: string
          description: The digest of what runs, as 64 hexadecimal digits.
        sinceMillis:
          type:
          - integer
          - 'null'
          format: int64
          description: Since when it has been running. 0, the default, means now.
        leaseSeconds:
          type:
          - integer
          - 'null'
          format: int64
          description: A time from 1 to 86,400, after which the report is removed unless it is repeated. Without it, the report stays.
      required:
      - digest
    ScoreJson:
      type: object
      description: The trust score of a node.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        verdict:
          type: string
          description: This node's verdict on the other node.
          enum:
          - trusted
          - unscored
          - distrusted
        score:
          type: number
          format: double
          description: The trust score, from 0 to 1.
        tier:
          type: integer
          format: int32
          description: The class, from 0 (most trusted) to 7, by which gossip delays the node's items.
        banned:
          type: boolean
          description: Whether the operator has banned the node, which makes it distrusted.
      required:
      - banned
      - onionAddress
      - score
      - tier
      - verdict
    SelectionJson:
      type: object
      description: Which of some files would not be shared.
      properties:
        leftOut:
          type: object
          additionalProperties:
            type: string
          description: The reason for each path that is left out. It is `git`, `mesh`, `meshignore`, `gitignore` or `secret`.
      required:
      - leftOut
    ServiceJson:
      type: object
      description: A service that this node exposes.
      properties:
        id:
          type: string
          description: The service's id.
        address:
          type: string
          description: The address at which the mesh reaches the service.
        atNode:
          type: boolean
          description: Whether that is the node's own address instead of a hidden one.
        port:
          type: integer
          format: int32
          description: The port at which the mesh reaches the service.
        targetPort:
          type: integer
          format: int32
          description: The port on which the service listens.
        clients:
          type: array
          description: The keys of the only clients that can reach the service. If there are none, everyone can.
          items:
            type: string
        state:
          type: string
          description: A service at the node's own address is `public`. A hidden one is `starting` until clients can find it.
          enum:
          - public
          - starting
          - reachable
        introductionPoints:
          type: integer
          format: int32
          description: How many introduction points the service has.
        directories:
          type: integer
          format: int32
          description: How many nodes hold the service's descriptor.
        targetHost:
          type: string
          description: The host on which the service listens, or empty for this machine.
        postQuantumAddress:
          type: string
          description: The address that also names the service's post-quantum key, or empty for a public service.
      required:
      - address
      - atNode
      - clients
      - directories
      - id
      - introductionPoints
      - port
      - postQuantumAddress
      - state
      - targetHost
      - targetPort
    ServicesJson:
      type: object
      description: The exposed services, and the SOCKS listener.
      properties:
        socks:
          type: string
          description: The address of the SOCKS5 listener, or empty.
        items:
          type: array
          description: The services.
          items:
            $ref: '#/components/schemas/ServiceJson'
      required:
      - items
      - socks
    SettingChangesJson:
      type: object
      description: A request to check the settings.
      properties:
        changes:
          type:
          - object
          - 'null'
          additionalProperties:
            type: string
          description: Values by key or by environment variable, which are checked as if they had been added.
    SettingJson:
      type: object
      description: A setting that the node was given.
      properties:
        key:
          type: string
          description: The setting's key. A key occurs once for each of its values.
        value:
          type: string
          description: The setting's value. The wallet program's address is shown without its path.
        layers:
          type: array
          description: The layers whose processes have this value.
          items:
            type: string
      required:
      - key
      - layers
      - value
    SettingsVerdictJson:
      type: object
      description: Whether the node's services would start with their settings.
      properties:
        problems:
          type: array
          description: The first problem of each service. The list is empty if every service would start.
          items:
            type: string
        warnings:
          type: array
          description: Warnings about lines of a settings file that have no effect.
          items:
            type: string
      required:
      - problems
      - warnings
    SignalJson:
      type: object
      description: The end of a wait for a label's signal.
      properties:
        moved:
          type: boolean
          description: Whether the zone's owner has signalled a change of its labels. If so, read the name again.
        cursor:
          type: integer
          format: int64
          description: The value of `after` for the next wait.
      required:
      - cursor
      - moved
    SiteJson:
      type: object
      description: A site that was opened.
      properties:
        url:
          type: string
          description: The URL for a browser on the node's machine. It contains no link, and works on no other node.
      required:
      - url
    SourceJson:
      type: object
      description: What a named zone remembers of its last share.
      properties:
        paths:
          type: array
          description: The shared paths, on the machine of the command. The list is empty if they are unknown.
          items:
            type: string
        excludes:
          type: array
          description: The gitignore patterns that the node applies to every version.
          items:
            type: string
        noTimes:
          type: boolean
          description: Whether the command leaves modification times out.
      required:
      - noTimes
    StationJson:
      type: object
      description: A station that was heard on a radio port.
      properties:
        onionAddress:
          type: string
          description: The node's address.
        port:
          type: string
          description: The name of the port.
        beacons:
          type: integer
          format: int32
          description: How many of the station's beacons were heard.
        heardAgoMillis:
          type: integer
          format: int64
          description: The time since the station was last heard.
        hearsThisNode:
          type: boolean
          description: Whether the station hears this node. A Bloom filter says so, so it is at times wrongly true.
        endpoints:
          type: array
          description: The addresses at which the node can be dialled.
          items:
            type: string
      required:
      - beacons
      - endpoints
      - heardAgoMillis
      - hearsThisNode
      - onionAddress
      - port
    StatusJson:
      type: object
      description: The node and its layers.
      properties:
        nodeId:
          type: string
          description: The node's identity key in hexadecimal.
        onionAddress:
          type: string
          description: The node's address.
        version:
          type: string
          description: The node's release.
        realm:
          type: string
          description: The name of the node's mesh.
        cycle:
          type: integer
          format: int64
          description: The current proof cycle.
        uptimeSeconds:
          type: integer
          format: int64
          description: The time since the node's start.
        links:
          type: integer
          format: int32
          description: How many peers are connected.
        peers:
          type: integer
          format: int32
          description: How many other nodes this node knows.
        layers:
          type: array
          description: The layers, with their findings.
          items:
            $ref: '#/components/schemas/LayerJson'
        state:
          anyOf:
          - $ref: '#/components/schemas/RootsJson'
          - type: 'null'
          description: The roots of the public state, or null if the state layer does not answer.
        anonymity:
          type: string
          description: How well circuits can hide this node in the present mesh.
        processes:
          type: array
          description: The node's processes.
          items:
            $ref: '#/components/schemas/ProcessJson'
        disks:
          type: array
          description: The volumes on which the layers store their data.
          items:
            $ref: '#/components/schemas/DiskJson'
        closed:
          type: boolean
          description: Whether the mesh needs a realm key.
      required:
      - anonymity
      - closed
      - cycle
      - disks
      - layers
      - links
      - nodeId
      - onionAddress
      - peers
      - processes
      - realm
      - uptimeSeconds
      - version
    StorageJson:
      type: object
      description: The disk space that capsules use, and its limits.
      properties:
        usedBytes:
          type: integer
          format: int64
          description: How much space capsules use.
        quotaBytes:
          type: integer
          format: int64
          description: How much space they may use. 0 means that there is no quota.
        freeBytes:
          type: integer
          format: int64
          description: The free space on the volume that holds capsules.
        freeFloorBytes:
          type: integer
          format: int64
          description: How much space the node leaves free on that volume.
        disks:
          type: array
          description: The volumes of all layers that answer. Zones are on that of the gateway.
          items:
            $ref: '#/components/schemas/DiskJson'
        cacheBytes:
          type: integer
          format: int64
          description: The part of `usedBytes` that only the cache owns.
        cacheLimitBytes:
          type: integer
          format: int64
          description: How much space the cache may use.
        seedingOff:
          type: boolean
          description: Whether the node uploads only its own capsules, because it is metered, near its traffic limit or told not to seed.
      required:
      - cacheBytes
      - cacheLimitBytes
      - disks
      - freeBytes
      - freeFloorBytes
      - quotaBytes
      - seedingOff
      - usedBytes
    TargetJson:
      type: object
      description: A link or a name. It travels in a body, so that it appears in no URL.
      properties:
        target:
          type: string
          description: A link as it was pasted, or a name such as `git.alice`. A label's target can also be a capsule's id or an address.
      required:
      - target
    TicketJson:
      type: object
      description: The right to store zones on a mirror.
      properties:
        ticket:
          type: string
          description: The ticket, which is a secret.
        grantId:
          type:
          - string
          - 'null'
          description: The id of the ticket's grant. Only an answer has it.
        address:
          type:
          - string
          - 'null'
          description: The endpoints that the ticket names, separated by commas. Only an answer has them.
        warning:
          type:
          - string
          - 'null'
          description: In an answer, a warning if not everybody can dial that address, and otherwise null.
      required:
      - ticket
    TopologyJson:
      type: object
      description: The mesh as this node sees it.
      properties:
        self:
          type: string
          description: This node's address.
        nodes:
          type: array
          description: The known nodes, including this one.
          items:
            $ref: '#/components/schemas/NodeJson'
        edges:
          type: array
          description: The known connections.
          items:
            $ref: '#/components/schemas/EdgeJson'
        circuits:
          type: array
          description: The circuits that start at this node.
          items:
            $ref: '#/components/schemas/PathJson'
        transfers:
          type: array
          description: This node's fetches.
          items:
            $ref: '#/components/schemas/TransferJson'
      required:
      - circuits
      - edges
      - nodes
      - self
      - transfers
    TrafficJson:
      type: object
      description: A sample of the byte counters, which count since the node's start.
      properties:
        atMillis:
          type: integer
          format: int64
          description: When the sample was taken.
        allBytes:
          type: integer
          format: int64
          description: All bytes that were sent and received.
        ownBytes:
          type: integer
          format: int64
          description: The bytes of the circuits that start at this node.
        relayedBytes:
          type: integer
          format: int64
          description: The bytes that were relayed for other nodes.
        servedBytes:
          type: integer
          format: int64
          description: The bytes of other nodes' circuits that end at this node.
      required:
      - allBytes
      - atMillis
      - ownBytes
      - relayedBytes
      - servedBytes
    TransferDoneAttributes:
      type: object
      description: The attributes of an event of the type `transfer-done`, which the node keeps on disk. A fetch is complete.
      properties:
        transferId:
          type: string
          description: the transfer's id
        capsuleId:
          type: string
          description: the capsule's id
        totalBytes:
          type: string
          description: the size of the download in bytes
        failure:
          type: string
          description: a sentence that says why the fetch has failed, or an empty text
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    TransferFailedAttributes:
      type: object
      description: The attributes of an event of the type `transfer-failed`, which the node keeps on disk. A fetch has failed.
      properties:
        transferId:
          type: string
          description: the transfer's id
        capsuleId:
          type: string
          description: the capsule's id
        totalBytes:
          type: string
          description: the size of the download in bytes
        failure:
          type: string
          description: a sentence that says why the fetch has failed, or an empty text
        failureCode:
          type: string
          description: 'why the fetch has failed: cancelled, room, traffic or other'
          enum:
          - cancelled
          - room
          - traffic
          - other
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    TransferJson:
      type: object
      description: A fetch of a capsule.
      properties:
        transferId:
          type: string
          description: The transfer's id.
        capsuleId:
          type: string
          description: The capsule's id.
        state:
          type: string
          description: The state of the fetch.
          enum:
          - running
          - done
          - failed
        doneBytes:
          type: integer
          format: int64
          description: How much of the content has arrived. It is an estimate while patches are fetched.
        totalBytes:
          type: integer
          format: int64
          description: The content's size.
        readableBytes:
          type: integer
          format: int64
          description: How much content may be read already, from the beginning.
        verifiedChunks:
          type: integer
          format: int32
          description: How many chunks have been verified.
        rebuiltChunks:
          type: integer
          format: int32
          description: How many chunks were computed from parity shards.
        refusedShards:
          type: integer
          format: int32
          description: How many shards failed their verification.
        failure:
          type:
          - string
          - 'null'
          description: A sentence that says why the fetch has failed, or null.
        holders:
          type: array
          description: The addresses of the sources that have delivered.
          items:
            type: string
        startedAtMillis:
          type: integer
          format: int64
          description: When the fetch began.
        endedAtMillis:
          type:
          - integer
          - 'null'
          format: int64
          description: When the fetch ended, or null while it runs.
        anonymity:
          type: string
          description: How well the circuits hide this node. It says "2 of 3 legs" when there are fewer than wanted, and is empty until there is a circuit.
        profile:
          type: string
          description: Whether parity shards are requested only for late or lost chunks, or always.
          enum:
          - frugal
          - fast
        legsWanted:
          type: integer
          format: int32
          description: How many circuits the fetch wants to use.
        legs:
          type: array
          description: The circuits of the fetch.
          items:
            $ref: '#/components/schemas/LegJson'
        path:
          type: array
          description: The addresses of the first leg's hops.
          items:
            type: string
        fare:
          type: string
          description: '`fare N` or `free`, optionally with a colon and a reason. It is empty while unknown.'
        waitingFor:
          type:
          - string
          - 'null'
          description: What the fetch waits for, or null unless it waits. For `path`, the field `anonymity` says why.
          enum:
          - slot
          - holder
          - room
          - path
          - null
        reusedBytes:
          type: integer
          format: int64
          description: The content that was copied from a previous version since the node's start.
        servedBytes:
          type: integer
          format: int64
          description: The content that was served to other nodes during the fetch, since the node's start.
        patchBytes:
          type: integer
          format: int64
          description: The size of the patches that are fetched instead of the capsule, or 0.
        direct:
          type: boolean
          description: Whether the fetch skips the relays where it can.
        checkedBytes:
          type: integer
          format: int64
          description: A count that grows while stored content is checked or searched, and is otherwise 0.
        failureCode:
          type:
          - string
          - 'null'
          description: Why the fetch has failed, or null unless it has. After a restart it is `other`.
          enum:
          - cancelled
          - room
          - traffic
          - other
          - null
      required:
      - anonymity
      - capsuleId
      - checkedBytes
      - direct
      - doneBytes
      - fare
      - holders
      - legs
      - legsWanted
      - patchBytes
      - path
      - profile
      - readableBytes
      - rebuiltChunks
      - refusedShards
      - reusedBytes
      - servedBytes
      - startedAtMillis
      - state
      - totalBytes
      - transferId
      - verifiedChunks
    TransferStartedAttributes:
      type: object
      description: The attributes of an event of the type `transfer-started`, which the node keeps on disk. A fetch has begun.
      properties:
        transferId:
          type: string
          description: the transfer's id
        capsuleId:
          type: string
          description: the capsule's id
        totalBytes:
          type: string
          description: the size of the download in bytes
        failure:
          type: string
          description: a sentence that says why the fetch has failed, or an empty text
        hidden:
          type: string
          description: true for hidden activity, and otherwise missing
    TrustChangedAttributes:
      type: object
      description: The attributes of an event of the type `trust-changed`, which the node keeps on disk. The score of a node has changed.
      properties:
        node:
          type: string
          description: the other node's address; missing if that node is unknown
        verdict:
          type: string
          description: this node's verdict on the other
          enum:
          - trusted
          - unscored
          - distrusted
        score:
          type: string
          description: the node's score, from 0 to 1
    TrustJson:
      type: object
      description: How far a node is trusted.
      properties:
        verdict:
          type: string
          description: This node's verdict on the other node.
          enum:
          - trusted
          - unscored
          - distrusted
        score:
          type: number
          format: double
          description: The trust score, from 0 to 1.
        tier:
          type: integer
          format: int32
          description: The class, from 0 (most trusted) to 7, by which gossip delays the node's items.
        banned:
          type: boolean
          description: Whether the operator has banned the node, which makes it distrusted.
        vouchedScore:
          type: number
          format: double
          description: The part of the score that rests on the word of other nodes, and does not count towards the verdict.
      required:
      - banned
      - score
      - tier
      - verdict
      - vouchedScore
    TurnJson:
      type: object
      description: The current turn of a ceremony.
      properties:
        number:
          type: integer
          format: int32
          description: The turn's number, counted from 1.
        phase:
          type: integer
          format: int32
          description: The phase of the ceremony, 1 or 2.
        participant:
          type: string
          description: The address of the node whose turn it is.
        lastCycle:
          type: integer
          format: int64
          description: The last proof cycle of the turn.
        own:
          type: boolean
          description: Whether it is this node's turn.
      required:
      - lastCycle
      - number
      - own
      - participant
      - phase
    UndoJson:
      type: object
      description: A request that a label go back. Without a target, it goes to the previous release, unless that one has failed or an undo has just left it.
      properties:
        toRevision:
          type:
          - integer
          - 'null'
          format: int64
          description: A revision of the history. 0 means the previous release.
        to:
          type:
          - string
          - 'null'
          description: The whole or short id of a capsule in the history.
        allowMissing:
          type:
          - boolean
          - 'null'
          description: Whether to accept a capsule that the node does not know, or that nobody offers any more.
        noPatches:
          type:
          - boolean
          - 'null'
          description: Whether to move the label without making patches.
        approvals:
          type: array
          description: The text of each file that `mesh approval sign` has written.
          items:
            type: string
        lastGood:
          type:
          - boolean
          - 'null'
          description: Whether to go to the newest release whose rollout has completed. It cannot be combined with a target.
        ifCurrent:
          type:
          - string
          - 'null'
          description: The whole or short id of the release to take back. The node refuses to replace any other.
    UploadedJson:
      type: object
      description: A capsule that was uploaded for a label.
      properties:
        capsule:
          $ref: '#/components/schemas/CapsuleJson'
          description: The new capsule, or the label's current one if the upload was identical to it.
        receipt:
          anyOf:
          - $ref: '#/components/schemas/ReceiptJson'
          - type: 'null'
          description: The receipt for that capsule. It is null only if the upload was identical, and the node cannot make a new receipt now.
      required:
      - capsule
    VerdictJson:
      type: object
      description: The result of verifying a receipt.
      properties:
        valid:
          type: boolean
          description: Whether the receipt is valid.
        reason:
          type: string
          description: A code such as `binding-false` that says why the receipt is not valid, or empty.
        verifyingMillis:
          type: number
          format: double
          description: How long the verification took.
        receipt:
          anyOf:
          - $ref: '#/components/schemas/ReceiptJson'
          - type: 'null'
          description: The receipt if it is valid, and otherwise null.
      required:
      - reason
      - valid
      - verifyingMillis
    VerificationJson:
      type: object
      description: How gossip verified a receipt on this node.
      properties:
        receiptId:
          type: string
          description: The receipt's id.
        system:
          type: string
          description: The proof system with which the receipt was made.
        standing:
          type: string
          description: The standing of the node that delivered the receipt.
          enum:
          - self
          - proven
          - trusted
          - stranger
        verdict:
          type: string
          description: '`valid`, or the reason why the receipt is not.'
        verifiedAtMillis:
          type: integer
          format: int64
          description: When the receipt was verified.
        batchMillis:
          type: number
          format: double
          description: How long its batch took.
        batchItems:
          type: integer
          format: int32
          description: How many receipts the batch had.
      required:
      - batchItems
      - batchMillis
      - receiptId
      - standing
      - system
      - verdict
      - verifiedAtMillis
    WebMirrorJson:
      type: object
      description: A mirror's offer to serve this node's zones to browsers.
      properties:
        url:
          type: string
          description: The mirror's https address.
      required:
      - url
    WorkJson:
      type: object
      description: The progress of a computation for a ceremony.
      properties:
        stage:
          type: string
          description: What the node is computing, for people.
        done:
          type: integer
          format: int32
          description: How many parts of this stage are done.
        total:
          type: integer
          format: int32
          description: How many parts this stage has.
      required:
      - done
      - stage
      - total
    WriterMessageJson:
      type: object
      description: A message between `mesh follow` or `mesh share --watch` and its node. Other programs should not use it, because any release may change it.
      properties:
        version:
          type: integer
          format: int32
          description: The version of the messages, on which both sides must agree.
        message:
          type: string
          description: The encoded message.
      required:
      - message
      - version
    ZoneJson:
      type: object
      description: A zone that this node owns.
      properties:
        zoneId:
          type: string
          description: The zone's id, which is a hash and gives no access.
        name:
          type:
          - string
          - 'null'
          description: The zone's name, or null for a plain share, which is not renewed.
        link:
          type: string
          description: The link that opens the zone. It begins with `mesh:`, or with `https:` if a mirror serves the zone to browsers.
        version:
          type: string
          description: The zone's version, as `EPOCH.REVISION`.
        state:
          type: string
          description: A `local` zone is readable only while this node runs, and `labels` is a zone without files. While a zone is `waiting` for a mirror, readers get the previous version.
          enum:
          - placing
          - mirrored
          - waiting
          - local
          - labels
          - unavailable
          - expired
          - withdrawn
        expiresAtMillis:
          type: integer
          format: int64
          description: When the version expires.
        entries:
          type: integer
          format: int32
          description: The number of files and folders.
        bytes:
          type: integer
          format: int64
          description: The size of the files.
        addedBytes:
          type: integer
          format: int64
          description: How much the last version added to the stored packs.
        retainedBytes:
          type: integer
          format: int64
          description: The size of the earlier lists of files that readers can still decrypt. It is 0 after an update that removes a file.
        wantedCopies:
          type: integer
          format: int32
          description: How many mirrors should have the zone.
        mirrors:
          type: array
          description: The addresses of the mirrors that had this version at the last check.
          items:
            type: string
        directories:
          type: integer
          format: int32
          description: How many nodes have taken the zone's head.
        sentBytes:
          type: integer
          format: int64
          description: How much of the running upload has been sent.
        totalBytes:
          type: integer
          format: int64
          description: The size of the running upload.
        hasRootKey:
          type: boolean
          description: Whether this node has the zone's root key.
        labels:
          type: object
          additionalProperties:
            type: string
          description: The targets of the zone's labels, by label.
        warnings:
          type: array
          description: Sentences that say, for example, why a mirror has refused.
          items:
            type: string
        bareLink:
          type: string
          description: The link without any address.
        reach:
          type: string
          description: From where `link` can be read. `mesh` means only by the nodes of this mesh.
          enum:
          - internet
          - ipv6
          - overlay
          - local
          - mesh
        anonymity:
          type: string
          description: A sentence that says who sees the owner and the readers.
        title:
          type: string
          description: What the files are called in this node's list, or empty.
        checkedAtMillis:
          type: integer
          format: int64
          description: When `mirrors` was last checked, or 0 if that is unknown.
        changes:
          anyOf:
          - $ref: '#/components/schemas/ChangesJson'
          - type: 'null'
          description: What has changed. Only the answer to a share has it.
        incomplete:
          type: boolean
          description: Whether a mirror may still serve withdrawn or purged files, or the mirror for browsers lacks this version. After setting a label, it is also true if the state layer has not confirmed that it keeps the capsule. `warnings` says which.
        undelivered:
          type: boolean
          description: Whether no other node is known to have this version's labels yet. The node keeps trying.
        lastsUntilMillis:
          type: integer
          format: int64
          description: When the zone expires at other nodes unless this node reaches them again, or 0 if none has it.
        labelHolders:
          type: object
          additionalProperties:
            type: string
          description: Who offers each label's capsule, by label. It is `here`, `others`, `none`, or `unheard` while the node cannot be sure yet.
        created:
          type: boolean
          description: Whether setting a label has just created the zone, so that no follower knows it.
        patchProblem:
          type:
          - string
          - 'null'
          description: Why setting a label could not make a patch, or null.
      required:
      - addedBytes
      - anonymity
      - bareLink
      - bytes
      - checkedAtMillis
      - created
      - directories
      - entries
      - expiresAtMillis
      - hasRootKey
      - incomplete
      - labelHolders
      - labels
      - lastsUntilMillis
      - link
      - mirrors
      - reach
      - retainedBytes
      - sentBytes
      - state
      - title
      - totalBytes
      - undelivered
      - version
      - wantedCopies
      - warnings
      - zoneId
  responses:
    Problem:
      description: A problem (RFC 9457)
      content:
        application/problem+json:
          schema:
            $ref: '#/components/schemas/Problem'
  securitySchemes:
    token:
      type: http
      scheme: bearer
