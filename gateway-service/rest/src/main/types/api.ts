// The parts of the REST API's objects that the page reads (docs/reference/rest.md). Only the type checker uses this file.

declare namespace Api {
  interface Page<T> { items: T[]; total: number }

  /** The items of each list with a cursor, by path. */
  interface Lists {
    capsules: Capsule;
    'mirror/grants': Grant;
    'mirror/zones': MirroredZone;
    mirrors: Mirror;
    names: Name;
    'operator-events': OperatorEvent;
    peers: Peer;
    receipts: Receipt;
    rollouts: Rollout;
    'runtime/capsules': Running;
    zones: Zone; jobs: Job;
  }

  /** Other answers, by path. */
  interface Answers {
    ceremony: { items: Ceremony[] };
    doctor: { checks: { topic: string; sentence: string; remedy: string }[] };
    fees: Fees;
    follows: Page<Follow>;
    market: Market;
    radio: { ports: RadioPort[]; stations: Station[]; objects: AirObject[]; broadcasts: Broadcast[] };
    realm: Realm;
    runs: Page<Run>;
    services: { socks: string; items: Service[] };
    settings: Page<{ key: string; value: string }>;
    status: Status;
    storage: Storage;
    topology: Topology;
    traffic: Page<Traffic>;
  }

  // Sharing
  interface Zone {
    zoneId: string; name?: string; link: string; version: string; state: string; expiresAtMillis: number; entries: number; bytes: number;
    retainedBytes: number; mirrors: string[]; sentBytes: number; totalBytes: number; warnings: string[]; reach: string; anonymity: string; title: string;
    incomplete: boolean; undelivered: boolean; changes?: { added: number; changed: number; removed: number; identical: boolean };
  }
  interface KeptVersion { version: string; current: boolean; sharedAtMillis: number; entries: number; bytes: number }
  interface History { versions: KeptVersion[]; keptDays: number; budgetBytes: number }
  interface Job { jobId: string; kind: string; subject: string; kept: boolean; version: string; succeededAtMillis: number; problem: string }
  interface Read {
    readId: string; kind: string; target: string; path: string; zoneId?: string; confirmed: boolean; entries: number; bytes: number;
    labels: Record<string, string>;
  }
  interface Download { state: string; sentBytes: number; failure?: string }
  interface Name { name: string; link: string }
  interface Mirror { node: string; reached: boolean; quotaBytes: number; address?: string }
  interface Grant { grantId: string; kind: string; note: string; quotaBytes: number; usedBytes: number; zones: number; webBytes: number; webSentBytes: number }
  interface MirroredZone {
    zoneId: string; grantId: string; state: string; expiresAtMillis: number; bytes: number; missingBytes: number; failure?: string;
  }

  // The node
  interface Status {
    onionAddress: string; realm: string; cycle: number; links: number; peers: number; layers: Layer[]; anonymity: string; state?: Roots;
    processes: Process[]; disks: Disk[]; closed: boolean;
  }
  interface Process { layers: string[]; cpuPercent: number; memoryBytes: number; memoryLimitBytes: number; heapBytes: number; heapLimitBytes: number }
  interface Disk { layers: string[]; sizeBytes: number; freeBytes: number; state: string }
  interface Roots { root: string; manifests: number; receipts: number; running: number; peers: { agrees: boolean }[] }
  interface Layer { name: string; state: string; facts: Record<string, string>; findings: Finding[] }
  interface Finding { code: string; severity: string; sentence: string; remedy: string }
  interface Traffic { atMillis: number; allBytes: number; ownBytes: number; relayedBytes: number; servedBytes: number }
  interface Storage { usedBytes: number; quotaBytes: number; freeBytes: number; freeFloorBytes: number }
  interface NodeEvent { id: number; type: string; atMillis: number; attributes: Record<string, string> }
  interface OperatorEvent extends Omit<NodeEvent, 'id'> { eventId: string; issuer: string; own: boolean; text: string }
  interface Service { id: string; address: string; port: number; targetHost: string; targetPort: number; clients: string[]; state: string }

  // The mesh
  interface Realm { keys: string[]; fileProblem?: string; complete: boolean; members: RealmMember[] }
  interface RealmMember { node: string; state: string; keys: string[]; linked: boolean; reportedAtMillis?: number }
  interface Topology { self: string; nodes: Node[]; edges: Edge[]; circuits: Path[]; transfers: Transfer[] }
  interface Node { onionAddress: string; self: boolean; linked: boolean; trust?: Trust }
  interface Edge { a: string; b: string; bothSigned: boolean; rttMicros: number }
  interface Path { path: string[]; state: string }
  interface Trust { verdict: string; score: number }
  interface Link { state: string; sentence: string; remedy: string }
  interface Peer {
    onionAddress: string; shortName: string; linked: boolean; channel: string; trust: Trust;
    inbound?: boolean; remoteAddress?: string; rttMillis?: number; bytesIn?: number; bytesOut?: number;
  }

  // Capsules and proofs
  interface Capsule { capsuleId: string; name: string; version: string; length: number; storedAtMillis: number; held: boolean; pinnedByOperator: boolean; holders: string[]; proof?: AttachedProof }
  interface AttachedProof { state: string; name?: string; system?: string; trusted: boolean; contentHash?: string; inputs: string[]; journal?: string; problem?: string }
  interface Transfer {
    transferId: string; capsuleId: string; state: string; doneBytes: number; totalBytes: number; startedAtMillis: number;
    legs: (Path & { shards: number })[]; endedAtMillis?: number; failure?: string; waitingFor?: 'slot' | 'holder' | 'room';
    holders: string[]; reusedBytes: number; patchBytes: number; servedBytes: number;
  }
  interface FollowedVersion { capsuleId: string; version: string; approvalExpiresAtMillis: number }
  interface Follow {
    name: string; action: string; declared: boolean; state: string; address?: string;
    wanted?: FollowedVersion; running?: FollowedVersion; suspended?: FollowedVersion;
    require: string[]; jobId?: string; expiresSoon: boolean; expiresAtMillis: number;
    previous?: FollowedVersion; listen?: string; folder?: string; switchedAtMillis: number;
    switchAtMillis: number; confirmedAtMillis: number; stale: boolean; problem?: string; lookupProblem?: string;
  }
  interface Running { capsuleId: string; reported: boolean; kind: string; address?: string }
  interface Run {
    runId: string; capsuleId: string; state: string; steps: number; mostSteps: number; startedAtMillis: number; exitCode?: number; failure?: string;
    outputFiles: number;
  }
  interface Receipt {
    receiptId: string; system: string; capsuleId: string; kind: string; cycle: number; expiresCycle: number; prover: string;
    proves: string[]; doesNotProve: string[];
  }
  interface Verification { verifiedAtMillis: number; batchMillis: number; batchItems: number }
  interface Ceremony {
    ceremonyId: string; circuit: string; circuitId: string; logSize: number; starter: string; participants: string[]; cyclesPerTurn: number;
    state: string; contributions: { turn: number; cycle: number }[]; verifies: boolean; contributes: boolean; next: string; keyId?: string;
    turn?: { number: number; participant: string; lastCycle: number; own: boolean };
    work?: { stage: string; done: number; total: number };
  }

  // Releases
  interface Rollout { name: string; latest: Revision }
  interface Revision {
    revision: number; atMillis: number; capsuleId: string; version: string; bytes: number; cause: string; source: string; current: boolean; held: boolean;
    cost?: { updateBytes: number; firstDownloadBytes: number };
  }
  interface ReleaseHistory { retain: number; revisions: Revision[]; approval?: Approval }
  interface Approval { policy: string; threshold: number; members: number; expiresAtMillis: number }
  interface LabelMove { name: string; revision: Revision; changed: boolean; pruned: number; zoneCreated: boolean; patchProblem?: string }
  interface RolloutStatus {
    name: string; capsuleId: string; state: string; summary: string; current: number; overflow: boolean; storesAsked: number; storesRead: number;
    servers: RolloutServer[];
  }
  interface RolloutServer { id: string; name: string; node: string; state: string; running?: string; version: string; reason?: string; reportedAtMillis: number }

  // Fees
  interface Fees {
    enabled: boolean; lowestFare: number; usualFare: number; balance: number; total: Earnings; hours: Earnings[]; accounts: Account[];
    ringsClosed: number; bills: Bill[]; wallet: boolean; price?: Price;
  }
  interface Earnings { fromMillis: number; relaying: number; seeding: number; proofs: number; spentOnCircuits: number; spentOnProofs: number }
  interface Account { peer: string; balance: number; creditGiven: number; creditGot: number; linked: boolean }
  interface Bill {
    billId: string; peer: string; incoming: boolean; state: string; units: number; amount: number; method: string; currency: string;
    request: string; madeAtMillis: number;
  }
  interface Market { relays: number; fares: Fare[]; price?: Price }
  interface Fare { fare: number; relays: number; obstacle: string; gigabyteUnits: number; gigabyteAmount: number }
  interface Price { currency: string }

  // Radio
  interface RadioPort {
    name: string; address: string; trouble: string; transmits: boolean; framesIn: number; framesOut: number;
    airtimeUsedMillis: number; airtimeLeftMillis: number;
  }
  interface Station { onionAddress: string; port: string; heardAgoMillis: number; hearsThisNode: boolean }
  interface AirObject { kind: string; length: number; symbols: number; symbolsNeeded: number; state: string; sentence: string }
  interface Broadcast { what: string; port: string; symbolsSent: number; leftMillis: number }
}
