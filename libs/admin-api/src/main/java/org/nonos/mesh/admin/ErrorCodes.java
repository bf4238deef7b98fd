package org.nonos.mesh.admin;

/** The values of {@link ProblemJson#code}, each with its HTTP status. Not an enum: a newer node may know more. */
public final class ErrorCodes {

    /** 401: no token, or a wrong one. */
    public static final String TOKEN_MISSING_OR_WRONG = "token-missing-or-wrong";

    /** 403: the Host header names another host. */
    public static final String UNKNOWN_HOST = "unknown-host";

    /** 403: the token may only read. */
    public static final String READ_ONLY_TOKEN = "read-only-token";

    /** 403: another site asks for a change. */
    public static final String OTHER_ORIGIN = "other-origin";

    /** 404: there is no such path. */
    public static final String NO_SUCH_PATH = "no-such-path";

    /** 405: the path does not support this method. */
    public static final String METHOD_NOT_ALLOWED = "method-not-allowed";

    /** 415: the body has a type that the path does not take. */
    public static final String UNSUPPORTED_MEDIA_TYPE = "unsupported-media-type";

    /** 406: the path cannot answer in a type that was asked for. */
    public static final String NOT_ACCEPTABLE = "not-acceptable";

    /** 413: a JSON body above 256 KiB. */
    public static final String TOO_LARGE = "too-large";

    /** 400: a parameter or body cannot be read, or a layer refused it. */
    public static final String BAD_REQUEST = "bad-request";

    /** 400: the body has a field that the request does not have. */
    public static final String UNKNOWN_FIELD = "unknown-field";

    /** 400: the query has a parameter that the request does not have. */
    public static final String UNKNOWN_PARAMETER = "unknown-parameter";

    /** 400: not 64 hexadecimal digits. */
    public static final String BAD_ID = "bad-id";

    /** 400: neither onion address nor 64 hexadecimal digits. */
    public static final String BAD_NODE = "bad-node";

    /** 400: limit outside 1 to 200. */
    public static final String BAD_LIMIT = "bad-limit";

    /** 400: a cursor is not one that this node gave. */
    public static final String BAD_CURSOR = "bad-cursor";

    /** 400: a receipt's bytes are not hexadecimal digits. */
    public static final String BAD_RECEIPT = "bad-receipt";

    /** 400: a capsule's name is blank, longer than 128 bytes of UTF-8, or has characters that do not print. */
    public static final String BAD_NAME = "bad-name";

    /** 400: a capsule's version is blank, longer than 64 bytes, or has characters that do not print. */
    public static final String BAD_VERSION = "bad-version";

    /**
     * 400: an upload, its name, an operator event or an attested run holds a node's secret; nothing was published.
     */
    public static final String CONTAINS_SECRET = "contains-secret";

    /** 400: the body has no invitation. */
    public static final String BAD_INVITATION = "bad-invitation";

    /** 400: an operator event has no text, or breaks one of its limits. */
    public static final String BAD_EVENT = "bad-event";

    /** 429: the node's peers have not taken its earlier operator events yet. */
    public static final String TOO_MANY_EVENTS = "too-many-events";

    /** 400: a port outside 1 to 65535. */
    public static final String BAD_PORT = "bad-port";

    public static final String HOST_NOT_ALLOWED = "host-not-allowed";

    /** 400: the node's own address has another service on that port. */
    public static final String PORT_IN_USE = "port-in-use";

    public static final String FOLDER_UNWRITABLE = "folder-unwritable";

    public static final String FAILED_ELSEWHERE = "failed-elsewhere";

    /** 400: the node exposes as many services as it may. */
    public static final String TOO_MANY_SERVICES = "too-many-services";

    /** 400: a client key is not 64 hexadecimal digits. */
    public static final String BAD_CLIENT_KEY = "bad-client-key";

    /** 400: more than 64 clients of one service. */
    public static final String TOO_MANY_CLIENTS = "too-many-clients";

    /** 400: a service at the node's own address cannot choose its clients. */
    public static final String CLIENTS_OF_PUBLIC_SERVICE = "clients-of-public-service";

    /** 400: not the address of a service. */
    public static final String BAD_SERVICE_ADDRESS = "bad-service-address";

    /** 400: not a receiver's address. */
    public static final String BAD_RADIO_PORT = "bad-radio-port";

    /** 400: the duration of a broadcast or a lease is outside its range. */
    public static final String BAD_SECONDS = "bad-seconds";

    /** 400: frameBytes is not 200 to 1464. */
    public static final String BAD_FRAME_BYTES = "bad-frame-bytes";

    /** 400: extraPercent is not 0 to 400. */
    public static final String BAD_EXTRA_PERCENT = "bad-extra-percent";

    /** 400: the capsule has too many bytes for frames. */
    public static final String TOO_LONG_FOR_FRAMES = "too-long-for-frames";

    /** 400: an invitation goes into a file only. */
    public static final String NOT_FOR_THE_AIR = "not-for-the-air";

    /** 400: the file holds no frames. */
    public static final String NO_FRAMES = "no-frames";

    /** 400: the file holds only foreign or invalid frames, or lacks their sender's key. */
    public static final String NO_USABLE_FRAMES = "no-usable-frames";

    /** 404: the node has no such radio port. */
    public static final String NO_SUCH_PORT = "no-such-port";

    /** 404: the node does not send that. */
    public static final String NO_SUCH_BROADCAST = "no-such-broadcast";

    /** 409: the radio port cannot transmit. */
    public static final String ONLY_LISTENS = "only-listens";

    /** 409: the limit of broadcasts is reached. */
    public static final String TOO_MANY_BROADCASTS = "too-many-broadcasts";

    /** 409: the limit of radio ports is reached. */
    public static final String TOO_MANY_PORTS = "too-many-ports";

    /** 409: a hidden node may not use the radio. */
    public static final String NODE_IS_HIDDEN = "node-is-hidden";

    /** 409: the node runs without an overlay. */
    public static final String NO_OVERLAY = "no-overlay";

    /** 409: obfs4proxy does not run. */
    public static final String NO_TRANSPORT = "no-transport";

    /** 500: the disk cannot be written, although it is not full. */
    public static final String DISK_REFUSES = "disk-refuses";

    /** 404: this node exposes no service with that id. */
    public static final String NO_SUCH_SERVICE = "no-such-service";

    /** 404: a layer does not know it. */
    public static final String NOT_FOUND = "not-found";

    /** 400: dataShards is neither 4 nor 6. */
    public static final String BAD_DATA_SHARDS = "bad-data-shards";

    /** 400: legs is not 0 to 4. */
    public static final String BAD_LEGS = "bad-legs";

    /** 400: profile is neither frugal nor fast. */
    public static final String BAD_PROFILE = "bad-profile";

    /** 400: the attached proof is malformed or false, or its zkVM release is not accepted. */
    public static final String BAD_PROOF = "bad-proof";

    /** 400: require is not the name of a key or program. */
    public static final String BAD_REQUIREMENT = "bad-requirement";

    /** 422: the capsule has no proof that meets the request's requirement, or the node's. */
    public static final String PROOF_REQUIRED = "proof-required";

    /** 409: the capsule has a proof, but this node has not got it yet. */
    public static final String PROOF_UNAVAILABLE = "proof-unavailable";

    /** 400: fare is not 0 to 3. */
    public static final String BAD_FARE = "bad-fare";

    /** 400: atMost is below 0. */
    public static final String BAD_AT_MOST = "bad-at-most";

    /** 400: the id of a bill is not 32 hexadecimal digits. */
    public static final String BAD_BILL = "bad-bill";

    /** 404: this node knows no bill with that id. */
    public static final String UNKNOWN_BILL = "unknown-bill";

    /** 409: no bill can be made: this node takes no money. */
    public static final String NO_PRICE = "no-price";

    /** 409: no bill can be made: there is no link with a peer that takes part in fees. */
    public static final String NOT_LINKED = "not-linked";

    /** 409: no bill can be made: the peer does not pay this price. */
    public static final String NO_COMMON_PRICE = "no-common-price";

    /** 409: no bill can be made: it owes less than 1,024 units or one coin. */
    public static final String TOO_LITTLE = "too-little";

    /** 409: no bill can be made: its last payment is being checked. */
    public static final String UNDER_WAY = "under-way";

    /** 409: no bill can be made: 1,024 bills are open. */
    public static final String BILLS_FULL = "bills-full";

    /** 409: the bill cannot be paid: it is this node's own. */
    public static final String OWN_BILL = "own-bill";

    /** 409: the bill cannot be paid: it was refused or has expired. */
    public static final String NOT_OPEN = "not-open";

    /** 409: the bill cannot be paid: there is no wallet program. */
    public static final String NO_WALLET = "no-wallet";

    /** 409: the bill cannot be paid: this node no longer owes that much. */
    public static final String CLEARED = "cleared";

    /** 409: only the node that made a bill can mark it paid. */
    public static final String NOT_OWN_BILL = "not-own-bill";

    /** 404: no ceremony with that id is known. */
    public static final String NO_SUCH_CEREMONY = "no-such-ceremony";

    /** 400: cyclesPerTurn is below 1. */
    public static final String BAD_CYCLES_PER_TURN = "bad-cycles-per-turn";

    /** 400: entropy has more than 1024 characters. */
    public static final String BAD_ENTROPY = "bad-entropy";

    /** 404: no capsule with that id is known. */
    public static final String NO_SUCH_CAPSULE = "no-such-capsule";

    /** 404: no transfer with that id is remembered. */
    public static final String NO_SUCH_TRANSFER = "no-such-transfer";

    /** 404: the runtime reports no such capsule. */
    public static final String NOT_RUNNING = "not-running";

    /** 404: no run with that id is remembered. */
    public static final String NO_SUCH_RUN = "no-such-run";

    /** 422: the capsule is no program or site, or is outside the profile. */
    public static final String NOT_RUNNABLE = "not-runnable";

    /** 409: the capsule asks for what {@code allow} does not name. */
    public static final String NEEDS_PERMISSION = "needs-permission";

    /** 409: this node has no run that it could attest. */
    public static final String NOT_RUN = "not-run";
    /** 409: this node has not published, seeded or relayed the capsule, so it makes no such receipt. */
    public static final String NOT_DONE = "not-done";
    /** 409: a table is full, and stays so until something is removed. */
    public static final String LIMIT_REACHED = "limit-reached";
    /** 409: the publisher has withdrawn the capsule. */
    public static final String CAPSULE_WITHDRAWN = "capsule-withdrawn";
    /** 409: the capsule is larger than this node accepts. */
    public static final String CAPSULE_TOO_LARGE = "capsule-too-large";
    /** 409: the same bytes, name and version have just been withdrawn, or published with another proof. */
    public static final String CAPSULE_EXISTS = "capsule-exists";
    /** 409: only its publisher can withdraw a capsule. */
    public static final String NOT_OWN_CAPSULE = "not-own-capsule";
    /** 409: the imported receipt is false or has expired. */
    public static final String RECEIPT_INVALID = "receipt-invalid";
    /** 409: this node cannot make or verify proofs, because the curve library does not load or the node is starting. */
    public static final String CANNOT_PROVE = "cannot-prove";

    /** 409: the first request with this {@code Idempotency-Key} has not ended; try again after {@code Retry-After}. */
    public static final String STILL_RUNNING = "still-running";
    /** 409: the first request with this {@code Idempotency-Key} was interrupted, and may have been carried out. */
    public static final String OUTCOME_UNKNOWN = "outcome-unknown";
    /** 422: this {@code Idempotency-Key} was used for another request. */
    public static final String KEY_REUSED = "key-reused";
    /** 409: the capsule is a private release, so it gets no receipt, and is fetched only through its label. */
    public static final String CAPSULE_PRIVATE = "capsule-private";

    /** 409: the node does not have all of its chunks. */
    public static final String CAPSULE_NOT_HELD = "capsule-not-held";

    /** 409: the call's own description says what this means; or a layer cannot do it in its current state. */
    public static final String CONFLICT = "conflict";

    /** 409: something else has that name. */
    public static final String NAME_TAKEN = "name-taken";

    /** 409: a follow, a label, a fetch or another command uses it just now. */
    public static final String IN_USE = "in-use";

    /** 409: somebody has cancelled the request. */
    public static final String CANCELLED = "cancelled";

    /** 409: only a change of the node's settings or of its start allows this. */
    public static final String NEEDS_SETTING = "needs-setting";

    /** 409: this node does not own the zone, or lacks its root key. */
    public static final String NOT_OWN_ZONE = "not-own-zone";

    /** 409: the zone or label has a version that the request did not expect. */
    public static final String VERSION_CHANGED = "version-changed";

    /** 409: no mirror offers what the request needs. */
    public static final String NO_SUITABLE_MIRROR = "no-suitable-mirror";

    /** 409: this node's copy of the files is damaged or gone. */
    public static final String COPY_DAMAGED = "copy-damaged";

    /** 409: a publish token cannot make this undo. */
    public static final String UNDO_NOT_ALLOWED = "undo-not-allowed";

    /** 409: the rollout that is to be promoted has failed or has not completed. */
    public static final String ROLLOUT_INCOMPLETE = "rollout-incomplete";

    /** 409: the update would remove all or nearly all of the zone. */
    public static final String SHARE_SHRUNK = "share-shrunk";

    /** 409: the follow cannot go on just now; this also appears as its problemCode. */
    public static final String FOLLOW_BLOCKED = "follow-blocked";

    /** 409: the invitation has another post-quantum key than the pinned one. */
    public static final String KEY_MISMATCH = "key-mismatch";

    /** 409: the call or one of its options does not apply to this zone, read or capsule. */
    public static final String NOT_APPLICABLE = "not-applicable";

    /** 409: the manifest, the required proofs and the content do not fit together. */
    public static final String CAPSULE_INVALID = "capsule-invalid";

    /** 409: the fetch that was to supply the bytes has failed. */
    public static final String FETCH_FAILED = "fetch-failed";

    /** 409: this node no longer has the ring or key of the receipt. */
    public static final String RING_MISSING = "ring-missing";

    /** 507: the disk or a quota is full. */
    public static final String RESOURCE_EXHAUSTED = "resource-exhausted";

    /**
     * 429: the receipt should be anonymous, and cannot be just now; the header {@code Retry-After} says after how many seconds to try
     * again.
     */
    public static final String RECEIPT_NOT_ANONYMOUS = "receipt-not-anonymous";

    /** 409: the mesh has too few nodes or links to hide the host of a hidden service. */
    public static final String HOST_NOT_HIDDEN = "host-not-hidden";

    /** 409: a follow's download needs more than is left of the monthly traffic limit, so it waits. */
    public static final String TRAFFIC_POSTPONED = "traffic-postponed";

    /**
     * 503: the layer that the call needs timed out, or has no free place for it; the header {@code Retry-After} says after how many seconds to try
     * again.
     */
    public static final String LAYER_BUSY = "layer-busy";

    /** 503: the layer that the call needs cannot be reached: it is starting, or it has stopped. */
    public static final String LAYER_UNAVAILABLE = "layer-unavailable";

    /** 502: a layer failed on the call. */
    public static final String LAYER_FAILED = "layer-failed";

    /** 500: the gateway failed; its log says more. */
    public static final String INTERNAL = "internal";

    /** 400: a link, name or label is mistyped or cut off. */
    public static final String BAD_LINK = "bad-link";

    /** 404: there is no such petname or label. */
    public static final String UNKNOWN_NAME = "unknown-name";

    /** 410: the link has expired. */
    public static final String LINK_EXPIRED = "link-expired";

    /** 410: the owner has withdrawn the link. */
    public static final String LINK_WITHDRAWN = "link-withdrawn";

    /** 502: no node that has the zone could be reached. */
    public static final String LINK_UNREACHABLE = "link-unreachable";

    /** 502: only a version below the one that the link asks for was found. */
    public static final String LINK_OUTDATED = "link-outdated";

    /** 404: this node does not own or store that zone. */
    public static final String NO_SUCH_ZONE = "no-such-zone";

    /** 404: the zone has no such path. */
    public static final String NO_SUCH_FILE = "no-such-file";

    /** 404: the read is over; open the link again. */
    public static final String NO_SUCH_READ = "no-such-read";

    /** 409: the version that an update builds on is not the newest; send all files. */
    public static final String STALE_BASE = "stale-base";

    /** 422: the zone's head or files are malformed. */
    public static final String BAD_ZONE = "bad-zone";

    /** 400: a ticket is mistyped or revoked. */
    public static final String BAD_TICKET = "bad-ticket";

    /** 403: the zone or capsule is on this node's deny list. */
    public static final String DENIED = "denied";

    /** 416: the range lies beyond the end. */
    public static final String BAD_RANGE = "bad-range";

    /** 409: the release is empty or has lost most of its files; {@code allowShrink} accepts it. */
    public static final String RELEASE_SHRUNK = "release-shrunk";

    /** 409: the label has a change that began after this publish, which {@code allowOlder} replaces, or it does not name the expected capsule. */
    public static final String RELEASE_SUPERSEDED = "release-superseded";

    /** 409: the release file is cut off, altered, dated in the future, or from another mesh. */
    public static final String BAD_RELEASE_FILE = "bad-release-file";

    /** 409: the release file has expired, or the node knows a later version of its label. */
    public static final String OLD_RELEASE_FILE = "old-release-file";

    /** 409: the node has neither the link nor the realm key that opens the release file. */
    public static final String LOCKED_RELEASE_FILE = "locked-release-file";

    /** 409: the release has failed on a server or was undone, and the request does not name it. */
    public static final String RELEASE_FAILED = "release-failed";

    /** 403: the token can only publish under its label. */
    public static final String PUBLISH_ONLY_TOKEN = "publish-only-token";
    /** 403: the token can only do what a capsule manager needs. */
    public static final String MANAGER_ONLY_TOKEN = "manager-only-token";

    private ErrorCodes() {}
}
