// These are the TypeScript types of the REST API, whose fields openapi.yaml explains. The node's own page is checked against them.
// tests/update-reference generates everything below this line.

declare namespace Api {
  interface Page<T> { items: T[]; nextCursor?: string | null; total: number }

  /** Maps the path of each list with a cursor to the type of its items. */
  interface Lists {
    'capsules': Capsule;
    'direct-mirrors': DirectMirror;
    'jobs': Job;
    'members': Member;
    'mirror/grants': Grant;
    'mirror/zones': MirroredZone;
    'mirrors': Mirror;
    'names': Name;
    'operator-events': OperatorEvent;
    'patches': Capsule;
    'peers': Peer;
    'receipts': Receipt;
    'rollouts': Rollout;
    'runtime/capsules': Running;
    'transfers': Transfer;
    'trust': Score;
    'zones': Zone;
  }

  /** Maps each other fixed path to the type of its answer. */
  interface Answers {
    'bans': Page<Ban>;
    'beacons': Beacons;
    'ceremony': Ceremonies;
    'circuits': Page<Circuit>;
    'denied': DenyList;
    'doctor': Diagnosis;
    'fees': Fees;
    'follows': Page<Follow>;
    'gossip': Gossip;
    'market': Market;
    'overlay': Overlay;
    'patches/progress': PatchProgress;
    'peer-names': Page<PeerName>;
    'pins': Page<Pin>;
    'publish-tokens': Page<PublishToken>;
    'radio': Radio;
    'realm': Realm;
    'rings': Page<Ring>;
    'runs': Page<Run>;
    'services': Services;
    'settings': Page<Setting>;
    'state': Roots;
    'status': Status;
    'storage': Storage;
    'topology': Topology;
    'traffic': Page<Traffic>;
  }

  interface AcceptNodes { add?: string[] | null; remove?: string[] | null; anybody?: boolean | null }
  interface AcceptedNodes { nodes: string[]; anybody: boolean }
  interface Account { peer: string; balance: number; uncovered: number; locked: number; creditGiven: number; creditGot: number; linked: boolean }
  interface AirObject { id: string; kind: string; length: number; symbols: number; symbolsNeeded: number; state: string; sentence: string; capsuleId: string }
  interface Approval { policy: string; threshold: number; members: number; capsuleName: string; version: string; dataShards: number; bytes: number; shardRoot: string; requestedAtMillis: number; expiresAtMillis: number; companionId: string }
  interface ApprovalBasis { zoneId: string; zoneCreated: boolean; requestedAtMillis: number; capsuleName?: string | null; policy?: string | null }
  interface Approvals { approvals?: string[] | null }
  interface AttachedProof { state: string; name?: string | null; system?: string | null; trusted: boolean; contentHash?: string | null; inputs: string[]; journal?: string | null; problem?: string | null }
  interface Ban { onionAddress: string }
  interface Beacon { onionAddress: string; identityKey: string; endpoints: string[]; capabilities: string[]; storageClass: number; bandwidthClass: number; claimedScore: number; sequence: number; issuedAtMillis: number; lifetimeSeconds: number }
  interface Beacons { intervalMillis: number; reason: string; total: number; heard: Beacon[] }
  interface Bill { billId: string; peer: string; incoming: boolean; state: string; units: number; amount: number; method: string; currency: string; request: string; madeAtMillis: number }
  interface Broadcast { what: string; port: string; symbolsSent: number; symbolsNeeded: number; passMillis: number; leftMillis: number }
  interface Cancellation { undone: boolean; exposed: boolean; confirmed: boolean }
  interface Candidate { labelExists: boolean; announced: boolean; uploadedBytes: number; offers: number; copies: string[]; unaccepted: string[] }
  interface Capsule { capsuleId: string; name: string; version: string; publisher: string; length: number; chunks: number; chunkBytes: number; dataShards: number; parityShards: number; shardRoot: string; held: boolean; readableBytes: number; publishedCycle: number; holders: string[]; storedAtMillis: number; pinned: boolean; proof?: AttachedProof | null; owners: string[]; offered: boolean; pinnedByOperator: boolean; visibility: string; withdrawn: boolean }
  interface Ceremonies { items: Ceremony[]; circuits: string[] }
  interface Ceremony { ceremonyId: string; circuit: string; circuitId: string; logSize: number; starter: string; participants: string[]; cyclesPerTurn: number; state: string; contributions: Contribution[]; turn?: Turn | null; verifies: boolean; contributes: boolean; next: string; work?: Work | null; keyId?: string | null }
  interface Changes { added: number; changed: number; removed: number; identical: boolean; contentId: string }
  interface Check { topic: string; sentence: string; remedy: string }
  interface CheckedProof { proof: AttachedProof; encoded: string; warning?: string | null }
  interface Circuit { handle: string; state: string; path: string[]; createdAtMillis: number; buildMillis: number; bytesIn: number; bytesOut: number; openStreams: number; reducedAnonymity: boolean; anonymity: string; proven: boolean; fare: number; paidHops: number; spentUnits: number; postQuantum: boolean[] }
  interface Class { evidenceClass: string; alpha: number; beta: number; mean: number; lowerBound: number }
  interface ClientKey { address: string; key: string }
  interface Clients { clients?: string[] | null }
  interface Contribution { turn: number; phase: number; contributor: string; capsuleId: string; cycle: number }
  interface CreatedToken { token: PublishToken; secret: string }
  interface DenyList { entries?: string[] | null }
  interface Diagnosis { checks: Check[] }
  interface DirectMirror { node: string }
  interface Disk { layers: string[]; sizeBytes: number; freeBytes: number; state: string }
  interface Download { state: string; sentBytes: number; failure?: string | null }
  interface Earnings { fromMillis: number; relaying: number; seeding: number; proofs: number; spentOnCircuits: number; spentOnProofs: number }
  interface Edge { a: string; b: string; bothSigned: boolean; rttMicros: number }
  interface Encoded { encoded?: string | null }
  interface EventStatement { text: string }
  interface Explanation { onionAddress: string; verdict: string; score: number; tier: number; banned: boolean; classes: Class[]; reasons: string[]; issuers: number }
  interface ExportedProof { proof: AttachedProof; keyFile: string; inputsFile: string; proofFile: string }
  interface Fare { fare: number; relays: number; weightShare: number; medianBytesPerSecond: number; busyRelays: number; obstacle: string; gigabyteUnits: number; gigabyteAmount?: number | null }
  interface Fees { enabled: boolean; lowestFare: number; usualFare: number; balance: number; purse: number; total: Earnings; hours: Earnings[]; accounts: Account[]; accountCount: number; ringsClosed: number; ringsFailed: number; ringsPassed: number; bills: Bill[]; price?: Price | null; wallet: boolean }
  interface Finding { code: string; severity: string; sentence: string; remedy: string }
  interface Follow { name: string; action: string; declared: boolean; listed: boolean; state: string; wanted?: FollowedVersion | null; running?: FollowedVersion | null; previous?: FollowedVersion | null; address?: string | null; switchAtMillis: number; switchedAtMillis: number; confirmedAtMillis: number; expiresAtMillis: number; stale: boolean; problem?: string | null; problemCode?: string | null; lookupProblem?: string | null; require: string[]; suspended?: FollowedVersion | null; behindSinceMillis: number; expiresSoon: boolean; switches: number; jobId?: string | null; direct: boolean; listen?: string | null; folder?: string | null; waitsFor?: string | null; approvalProblem?: string | null; options?: NewFollow | null; hasLink?: boolean | null }
  interface FollowedVersion { capsuleId: string; version: string; revision: number; approvalExpiresAtMillis: number }
  interface ForgetServers { servers?: string[] | null; silent?: boolean | null }
  interface ForgottenServers { servers: RolloutServer[] }
  interface Gossip { lanes: GossipLane[]; peers: GossipPeer[]; pendingItems: number; queuedReceipts: number; wantedItems: number }
  interface GossipLane { number: number; name: string; kinds: string[]; weight: number; queuedBytes: number; received: number; duplicates: number; refused: number }
  interface GossipPeer { onionAddress: string; tier: number; fastLane: boolean; delayMillis: number; reason: string; eager: boolean; queuedBytes: number; backoffMillis: number }
  interface Grant { grantId: string; kind: string; note: string; quotaBytes: number; usedBytes: number; zones: number; webBytes: number; webSentBytes: number; suspended: boolean }
  interface History { versions: KeptVersion[]; keptDays: number; budgetBytes: number; storedBytes: number }
  interface Invitation { uri?: string | null; warning?: string | null; qrCode?: string | null }
  interface Invited { onionAddress: string; endpoints: string[]; link: string }
  interface Job { jobId: string; kind: string; subject: string; kept: boolean; version: string; succeededAtMillis: number; problem: string }
  interface Join { contribute?: boolean | null; entropy?: string | null }
  interface KeptVersion { version: string; current: boolean; sharedAtMillis: number; entries: number; bytes: number }
  interface LabelMove { name: string; revision: Revision; changed: boolean; retain: number; pruned: number; zoneCreated: boolean; undelivered: boolean; incomplete: boolean; lastsUntilMillis: number; patchProblem?: string | null; failedUnder?: string | null }
  interface Layer { name: string; state: string; facts: Record<string, string>; findings: Finding[] }
  interface Leg { number: number; holder: string; path: string[]; anonymity: string; state: string; shards: number }
  interface Link { state: string; sentence: string; remedy: string; reason: string }
  interface LogLevel { level?: string | null }
  interface MadeReceipt { receipt: Receipt; provingMillis: number }
  interface Market { relays: number; fares: Fare[]; price?: Price | null }
  interface Member { onionAddress: string; name: string; state: string; sinceMillis: number; reason: string; sentence: string; version: string; grounds: string[] }
  interface Mirror { node: string; reached: boolean; quotaBytes: number; usedBytes: number; address?: string | null }
  interface MirroredZone { zoneId: string; grantId: string; version: string; state: string; expiresAtMillis: number; bytes: number; missingBytes: number; copies: number; failure?: string | null }
  interface Name { name: string; link: string }
  interface NewBill { peer?: string | null }
  interface NewCeremony { circuit?: string | null; participants?: string[] | null; cyclesPerTurn?: number | null }
  interface NewFollow { action?: string | null; link?: string | null; atNode?: boolean | null; listed?: boolean | null; allow?: string | null; require?: string[] | null; delay?: string | null; probe?: string | null; live?: boolean | null; dropRequire?: boolean | null; report?: boolean | null; reportAs?: string | null; direct?: boolean | null; listen?: string | null; replica?: boolean | null }
  interface NewLink { endpoint?: string | null }
  interface NewOperatorEvent { type?: string | null; text?: string | null; attributes?: Record<string, string> | null }
  interface NewPeerName { name?: string | null }
  interface NewPeerReport { reason?: string | null }
  interface NewQrCode { text?: string | null }
  interface NewReceipt { capsuleId?: string | null; kind?: string | null; anonymous?: boolean | null; evidenceId?: string | null }
  interface NewRelease { capsuleId?: string | null; retain?: number | null; allowShrink?: boolean | null; allowOlder?: boolean | null; noPatches?: boolean | null; approvals?: string[] | null; retry?: string | null }
  interface NewService { targetPort?: number | null; port?: number | null; atNode?: boolean | null; clients?: string[] | null; targetHost?: string | null; reducedAnonymity?: boolean | null }
  interface NewToken { secret: string }
  interface News { newer: boolean; waited: boolean; metered: boolean }
  interface Node { onionAddress: string; shortName: string; linked: boolean; trust: Trust; self: boolean }
  interface NodeEvent { id: number; type: string; atMillis: number; attributes: Record<string, string>; operatorEvent?: OperatorEvent | null }
  interface OperatorEvent { eventId: string; issuer: string; own: boolean; atMillis: number; heardAtMillis: number; type: string; text: string; attributes: Record<string, string>; postQuantum?: boolean | null }
  interface Overlay { network: string; only: boolean; control: string; version: string; trouble: string; address: string; reachableSinceMillis: number; links: number; services: OverlayService[] }
  interface OverlayService { id: string; address: string; port: number; targetPort: number; reachable: boolean }
  interface PatchProgress { finished: boolean; queued: boolean; doneBytes: number; totalBytes: number; problem?: string | null }
  interface Path { path: string[]; state: string; postQuantum: boolean[] }
  interface Peer { onionAddress: string; shortName: string; linked: boolean; inbound?: boolean | null; postQuantum?: boolean | null; remoteAddress?: string | null; rttMillis?: number | null; bytesIn?: number | null; bytesOut?: number | null; circuits?: number | null; penalty?: number | null; endpoints: string[]; channel: string; heardAtMillis: number; trust: Trust }
  interface PeerName { onionAddress: string; name: string }
  interface PeerRoot { onionAddress: string; root: string; agrees: boolean; heardAtMillis: number; difference: string }
  interface Pin { onionAddress: string; keyHash: string; source: string; refusedLinks: number }
  interface PlannedRelease { ticket?: number | null; bytes?: number | null; files?: number | null; retain?: number | null; allowShrink?: boolean | null; allowOlder?: boolean | null }
  interface Preparation { stage: string; loadedBytes: number; totalBytes: number }
  interface Price { method: string; currency: string; amount: number }
  interface Process { layers: string[]; cpuPercent: number; memoryBytes: number; memoryLimitBytes: number; heapBytes: number; heapLimitBytes: number }
  interface Promotion { from?: string | null; retain?: number | null; allowShrink?: boolean | null; allowMissing?: boolean | null; noPatches?: boolean | null; approvals?: string[] | null; ifComplete?: boolean | null; capsuleId?: string | null; retry?: string | null; ifCurrent?: string | null }
  interface PublishTicket { ticket: number; capsuleName?: string | null; closed: boolean; needsApprovals: boolean; failedCapsuleId?: string | null; nextCycleInMillis: number }
  interface PublishToken { tokenId: string; scope: string; label: string; description: string; createdAtMillis: number }
  interface Published { capsule: Capsule; receipt: Receipt }
  interface QrCode { qrCode?: string | null }
  interface Radio { ports: RadioPort[]; stations: Station[]; objects: AirObject[]; broadcasts: Broadcast[] }
  interface RadioPort { name: string; address: string; trouble: string; transmits: boolean; framesIn: number; framesOut: number; airtimeUsedMillis: number; airtimeLeftMillis: number }
  interface Read { readId: string; kind: string; target?: string | null; path: string; zoneId?: string | null; version?: string | null; expiresAtMillis: number; confirmed: boolean; contentId: string; entries: number; bytes: number; fetchedBytes: number; labels: Record<string, string>; failure?: string | null; directMirror?: string | null; confirmedTimeMillis: number; folderName?: string | null }
  interface Realm { closed: boolean; keys: string[]; fileProblem?: string | null; complete: boolean; members: RealmMember[] }
  interface RealmMember { node: string; state: string; keys: string[]; linked: boolean; reportedAtMillis?: number | null }
  interface Receipt { receiptId: string; system: string; capsuleId: string; kind: string; cycle: number; expiresCycle: number; prover: string; slot: string; anchor: string; evidenceId: string; encoded: string; proves: string[]; doesNotProve: string[] }
  interface Received { objects: AirObject[] }
  interface Recovery { warnings: string[] }
  interface ReleaseCost { updateBytes: number; firstDownloadBytes: number; unpatchedBytes: number }
  interface ReleaseFile { label?: string | null; capsuleId: string; name: string; version: string; length: number; hasApprovals: boolean; listed: boolean; repeated: boolean; follows: string[] }
  interface ReleaseHistory { name: string; retain: number; revisions: Revision[]; approval?: Approval | null }
  interface Rerun { verdict: string; sentence: string; recordId: string }
  interface Revision { revision: number; atMillis: number; capsuleId: string; version: string; bytes: number; cause: string; source: string; current: boolean; held: boolean; cost?: ReleaseCost | null; outcome?: string | null; visibility?: string | null }
  interface Ring { root: string; epoch: number; members: number; cold: boolean; chosen: boolean; threshold: number; proposers: string[] }
  interface Rollout { name: string; latest: Revision }
  interface RolloutServer { id: string; name: string; node: string; action: string; state: string; wanted?: string | null; running?: string | null; version: string; reason?: string | null; reportedAtMillis: number; cloned: boolean; policy?: string | null; approvalExpiresAtMillis: number }
  interface RolloutStatus { name: string; capsuleId: string; state: string; summary: string; current: number; overflow: boolean; storesAsked: number; storesRead: number; servers: RolloutServer[]; unconfirmed: number; accepted: string[]; missing: string[]; ignored: number; unaccepted: RolloutServer[] }
  interface RootKey { key?: string | null }
  interface Roots { root: string; runningRoot: string; manifestsRoot: string; receiptsRoot: string; running: number; manifests: number; receipts: number; cycle: number; anchor: string; peers: PeerRoot[] }
  interface Route { kind: string; explanation: string }
  interface Run { runId: string; capsuleId: string; state: string; exitCode?: number | null; steps: number; mostSteps: number; failure?: string | null; startedAtMillis: number; outputFiles?: number | null }
  interface RunStatement { text: string; cycle: number; expiresCycle: number }
  interface Runnable { kind: string; asks: string[]; memoryMib: number }
  interface Running { capsuleId: string; digest: string; sinceMillis: number; reported: boolean; kind: string; address: string; localPort: number; replacedCapsuleId?: string | null; expiresAtMillis?: number | null; postQuantumAddress: string }
  interface RunningReport { digest?: string | null; sinceMillis?: number | null; leaseSeconds?: number | null }
  interface Score { onionAddress: string; verdict: string; score: number; tier: number; banned: boolean }
  interface Selection { leftOut: Record<string, string> }
  interface Service { id: string; address: string; atNode: boolean; port: number; targetPort: number; clients: string[]; state: string; introductionPoints: number; directories: number; targetHost: string; postQuantumAddress: string }
  interface Services { socks: string; items: Service[] }
  interface Setting { key: string; value: string; layers: string[] }
  interface SettingChanges { changes?: Record<string, string> | null }
  interface SettingsVerdict { problems: string[]; warnings: string[] }
  interface Signal { moved: boolean; cursor: number }
  interface Site { url: string }
  interface Source { paths: string[]; excludes: string[]; noTimes: boolean }
  interface Station { onionAddress: string; port: string; beacons: number; heardAgoMillis: number; hearsThisNode: boolean; endpoints: string[] }
  interface Status { nodeId: string; onionAddress: string; version: string; realm: string; cycle: number; uptimeSeconds: number; links: number; peers: number; layers: Layer[]; state?: Roots | null; anonymity: string; processes: Process[]; disks: Disk[]; closed: boolean }
  interface Storage { usedBytes: number; quotaBytes: number; freeBytes: number; freeFloorBytes: number; disks: Disk[]; cacheBytes: number; cacheLimitBytes: number; seedingOff: boolean }
  interface Target { target?: string | null }
  interface Ticket { ticket?: string | null; grantId?: string | null; address?: string | null; warning?: string | null }
  interface Topology { self: string; nodes: Node[]; edges: Edge[]; circuits: Path[]; transfers: Transfer[] }
  interface Traffic { atMillis: number; allBytes: number; ownBytes: number; relayedBytes: number; servedBytes: number }
  interface Transfer { transferId: string; capsuleId: string; state: string; doneBytes: number; totalBytes: number; readableBytes: number; verifiedChunks: number; rebuiltChunks: number; refusedShards: number; failure?: string | null; holders: string[]; startedAtMillis: number; endedAtMillis?: number | null; anonymity: string; profile: string; legsWanted: number; legs: Leg[]; path: string[]; fare: string; waitingFor?: string | null; reusedBytes: number; servedBytes: number; patchBytes: number; direct: boolean; checkedBytes: number; failureCode?: string | null }
  interface Trust { verdict: string; score: number; tier: number; banned: boolean; vouchedScore: number }
  interface Turn { number: number; phase: number; participant: string; lastCycle: number; own: boolean }
  interface Undo { toRevision?: number | null; to?: string | null; allowMissing?: boolean | null; noPatches?: boolean | null; approvals?: string[] | null; lastGood?: boolean | null; ifCurrent?: string | null }
  interface Uploaded { capsule: Capsule; receipt?: Receipt | null }
  interface Verdict { valid: boolean; reason: string; verifyingMillis: number; receipt?: Receipt | null }
  interface Verification { receiptId: string; system: string; standing: string; verdict: string; verifiedAtMillis: number; batchMillis: number; batchItems: number }
  interface WebMirror { url: string }
  interface Work { stage: string; done: number; total: number }
  interface WriterMessage { version: number; message: string }
  interface Zone { zoneId: string; name?: string | null; link: string; version: string; state: string; expiresAtMillis: number; entries: number; bytes: number; addedBytes: number; retainedBytes: number; wantedCopies: number; mirrors: string[]; directories: number; sentBytes: number; totalBytes: number; hasRootKey: boolean; labels: Record<string, string>; warnings: string[]; bareLink: string; reach: string; anonymity: string; title: string; checkedAtMillis: number; changes?: Changes | null; incomplete: boolean; undelivered: boolean; lastsUntilMillis: number; labelHolders: Record<string, string>; created: boolean; patchProblem?: string | null }
}
