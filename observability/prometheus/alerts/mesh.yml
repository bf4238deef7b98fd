# First alerts. Each names the node, says what is wrong and what to do; docs/reference/metrics.md explains the figures.
groups:
  - name: mesh
    rules:
      - alert: MeshServiceDown
        expr: up{service=~"gateway|discovery|trust|routing|gossip|state|node"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} of node {{ $labels.node }} has not answered a scrape for two minutes."
          remedy: "Look at its log. The other services go on without it; GET /api/v1/status says what is missing."

      - alert: MeshNodeAlone
        expr: sum by (node) (mesh_gateway_links) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has had no link to any peer for ten minutes."
          remedy: "Check that TCP port 40511 and UDP port 40512 are reachable and that the realm is right, or join by an invitation."

      - alert: MeshDialsFail
        expr: |
          sum by (node) (rate(mesh_discovery_dials_failed_total[15m]))
            > 0.8 * sum by (node) (rate(mesh_discovery_dials_total[15m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "More than four of five links that node {{ $labels.node }} dials do not come about."
          remedy: "Check the node's way out (firewall, NetworkPolicy) and its clock; certificates and beacons are short-lived."

      - alert: MeshCircuitsFail
        expr: |
          sum by (node) (rate(mesh_routing_build_failures_total[10m]))
            > sum by (node) (rate(mesh_routing_build_seconds_count[10m]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More circuits of node {{ $labels.node }} fail than are built."
          remedy: "The routing dashboard shows the reasons. Few linked peers or a wrong clock are the usual ones."

      - alert: MeshManyRefusals
        expr: |
          sum by (node) (rate(mesh_gateway_refused_total[5m]))
            + sum by (node) (rate(mesh_discovery_refused_total[5m]))
            + sum by (node) (rate(mesh_trust_refused_total[5m]))
            + sum by (node) (rate(mesh_routing_refused_total[5m]))
            + sum by (node) (rate(mesh_gossip_refused_total[5m]))
            + sum by (node) (rate(mesh_state_refused_total[5m])) > 50
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} refuses {{ $value | humanize }} inputs a second."
          remedy: "Somebody sends rubbish or too much. The overview shows which layer and why; offending peers are banned for a while by themselves."

      - alert: MeshPeersBanned
        expr: sum by (node) (mesh_gateway_banned) > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has {{ $value }} peers banned."
          remedy: "A mesh under attack looks like this, and so does a realm whose nodes run incompatible versions."

      - alert: MeshSendQueueFull
        expr: sum by (node) (mesh_gateway_queued_bytes) > 67108864
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize1024 }}B wait in node {{ $labels.node }} for its peers' sockets."
          remedy: "The uplink is slower than what the node is asked to relay, or peers read slowly."

      - alert: MeshGossipSlow
        expr: |
          histogram_quantile(0.95, sum by (node, le) (rate(mesh_gossip_delivery_latency_seconds_bucket{lane="0"}[10m]))) > 30
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One receipt in twenty takes longer than half a minute to reach node {{ $labels.node }}."
          remedy: "Look at the verification backlog and at CPU on the gossip dashboard."

      - alert: MeshEvidenceUnsigned
        expr: sum by (node) (increase(mesh_trust_evidence_unsigned_total[15m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The gateway of node {{ $labels.node }} did not sign evidence of its own node."
          remedy: "Is the gateway up, and do all services of the node share one local token?"

      - alert: MeshPeersDisagree
        expr: |
          sum by (node) (mesh_state_peers_differing) > 0 and sum by (node) (mesh_state_peers_agreeing) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has not agreed with any linked peer on the state for a quarter of an hour."
          remedy: "GET /api/v1/state shows the roots. Check the clock and the cycle length, and the fetch failures on the state dashboard."

      - alert: MeshDiskNearlyFull
        expr: min by (node) (mesh_state_disk_free_bytes) < 1073741824
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} has {{ $value | humanize1024 }}B left where it stores chunks."
          remedy: "Give the volume more room. With none left the node refuses new capsules and keeps what it has acknowledged."

      - alert: MeshHeapNearlyFull
        expr: |
          sum by (node, service) (jvm_memory_used_bytes{area="heap"})
            / sum by (node, service) (jvm_memory_max_bytes{area="heap"} > 0) > 0.95
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.service }} of node {{ $labels.node }} is {{ $value | humanizePercentage }} full."
          remedy: "Give it more memory (mem_limit in compose, resources in the chart). Every table of a node is bounded; see its limits in the configuration reference."

      - alert: MeshZoneUnavailable
        expr: sum by (node) (mesh_gateway_zones{state="unavailable"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Nobody serves a zone that node {{ $labels.node }} has shared."
          remedy: "mesh zone list names it and mesh zone show says why. Add a mirror with mesh mirror use, or share it again."

      - alert: MeshMirrorNearlyFull
        expr: sum by (node) (mesh_gateway_mirror_used_bytes) > 0.9 * (sum by (node) (mesh_gateway_mirror_quota_bytes) > 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has promised more than nine tenths of its mirror quotas."
          remedy: "A full mirror refuses new zones and versions, and keeps what it has. mesh mirror list shows which quota to raise."

      - alert: MeshZoneChunksDamaged
        expr: sum by (node) (increase(mesh_gateway_zone_events_total{event="chunk-damaged"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has found damaged chunks of zones on its disk."
          remedy: "Check the disk that holds the gateway's data folder."

      - alert: MeshMirrorRefusesZones
        expr: sum by (node) (increase(mesh_gateway_zone_events_total{event="mirror-full"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has refused to mirror a zone for lack of room."
          remedy: "See mesh mirror list, and raise a quota if you want to store more. Strangers may fill a tenth of theirs a day."

      - alert: MeshMirrorStorageFails
        expr: sum by (node) (increase(mesh_gateway_zone_events_total{event="storage-failed"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot store zones, because its disk is full, read-only or broken."
          remedy: "Check the disk that holds the gateway's data folder, and mesh.gateway.zones.quota-bytes."

      - alert: MeshMirrorAuditFailed
        expr: sum by (node) (increase(mesh_gateway_zone_events_total{event="audit-failed"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A mirror has given node {{ $labels.node }} a false answer about a zone that it should store."
          remedy: "Repair copies the zone to another open mirror, if there is one. mesh zone list on the owner shows the copies that remain."

      - alert: MeshZoneDirectoryFull
        expr: sum by (node) (increase(mesh_gateway_zone_events_total{event="directory-full"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has refused to list a new zone, since its directory is full."
          remedy: "Raise mesh.gateway.zones.max-heads; each head takes 20 kB of disk."

      - alert: MeshDescriptorsFull
        expr: sum by (node) (increase(mesh_gateway_refused_total{reason="descriptor-shelf-full"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} refuses descriptors, so new hidden services may be out of reach."
          remedy: "Raise mesh.gateway.service-limits.max-descriptors. During a flood, share through an invited mirror, which needs no descriptor."

      - alert: MeshWebBudgetSpent
        expr: max by (node) (mesh_gateway_web_spent_budgets) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A ticket on node {{ $labels.node }} has used up its traffic, so its links do not open in browsers."
          remedy: "mesh mirror list shows which. Allow more with mesh mirror web, unless it is abuse."

      - alert: MeshWebRefusesVisitors
        expr: sum by (node) (rate(mesh_gateway_web_requests_total{outcome=~"busy|limited"}[5m])) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The web mirror of node {{ $labels.node }} keeps turning requests away."
          remedy: "Check that the proxy sends X-Forwarded-For. Unless it is a flood, raise mesh.gateway.web.max-connections or requests-per-second."

      - alert: MeshRolloutFailed
        expr: max by (node, follow) (mesh_gateway_follow_failed) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot switch to the wanted version of {{ $labels.follow }}."
          remedy: "mesh capsule ps on that node gives the reason. Publish a repaired version, or point the label back; any earlier version keeps running."

      - alert: MeshFollowStale
        expr: max by (node, follow) (mesh_gateway_follow_stale) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot confirm that its version of {{ $labels.follow }} is the newest."
          remedy: "mesh capsule ps on that node gives the reason and the age. Check its links, and that the publisher's node runs and renews the zone."
