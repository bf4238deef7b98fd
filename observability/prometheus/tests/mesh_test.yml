# promtool test rules mesh_test.yml
rule_files: [../alerts/mesh.yml]
evaluation_interval: 1m

tests:
  - name: a service that is gone
    interval: 1m
    input_series:
      - series: 'up{job="mesh", node="a", service="gossip"}'
        values: '1 1 1 0x10'
      - series: 'up{job="mesh", node="a", service="state"}'
        values: '1x14'
      - series: 'up{job="other", service="database"}'
        values: '0x14'
    alert_rule_test:
      - eval_time: 4m
        alertname: MeshServiceDown
        exp_alerts: []
      - eval_time: 6m
        alertname: MeshServiceDown
        exp_alerts:
          - exp_labels: {severity: critical, job: mesh, node: a, service: gossip}
            exp_annotations:
              summary: "gossip of node a has not answered a scrape for two minutes."
              remedy: "Look at its log. The other services go on without it; GET /api/v1/status says what is missing."

  - name: a node alone
    interval: 1m
    input_series:
      - series: 'mesh_gateway_links{node="a"}'
        values: '2 2 0x20'
      - series: 'mesh_gateway_links{node="b"}'
        values: '0 0 0 0 0 1x20'
    alert_rule_test:
      - eval_time: 11m
        alertname: MeshNodeAlone
        exp_alerts: []
      - eval_time: 13m
        alertname: MeshNodeAlone
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a has had no link to any peer for ten minutes."
              remedy: "Check that TCP port 40511 and UDP port 40512 are reachable and that the realm is right, or join by an invitation."

  - name: dials that fail, few that fail, none at all
    interval: 1m
    input_series:
      - series: 'mesh_discovery_dials_total{node="a"}'
        values: '0+10x40'
      - series: 'mesh_discovery_dials_failed_total{node="a"}'
        values: '0+9x40'
      - series: 'mesh_discovery_dials_total{node="b"}'
        values: '0+10x40'
      - series: 'mesh_discovery_dials_failed_total{node="b"}'
        values: '0+5x40'
      - series: 'mesh_discovery_dials_total{node="c"}'
        values: '5x40'
      - series: 'mesh_discovery_dials_failed_total{node="c"}'
        values: '5x40'
    alert_rule_test:
      - eval_time: 35m
        alertname: MeshDialsFail
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "More than four of five links that node a dials do not come about."
              remedy: "Check the node's way out (firewall, NetworkPolicy) and its clock; certificates and beacons are short-lived."

  - name: circuits that fail
    interval: 1m
    input_series:
      - series: 'mesh_routing_build_failures_total{node="a", reason="timeout"}'
        values: '0+3x30'
      - series: 'mesh_routing_build_seconds_count{node="a"}'
        values: '0+1x30'
      - series: 'mesh_routing_build_failures_total{node="b", reason="timeout"}'
        values: '0+1x30'
      - series: 'mesh_routing_build_seconds_count{node="b"}'
        values: '0+3x30'
    alert_rule_test:
      - eval_time: 25m
        alertname: MeshCircuitsFail
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "More circuits of node a fail than are built."
              remedy: "The routing dashboard shows the reasons. Few linked peers or a wrong clock are the usual ones."

  - name: a flood of refused inputs, spread over layers
    interval: 1m
    input_series:
      - series: 'mesh_gateway_refused_total{node="a", reason="rate"}'
        values: '0+3000x20'
      - series: 'mesh_discovery_refused_total{node="a", reason="signature"}'
        values: '0+1200x20'
      - series: 'mesh_trust_refused_total{node="a", reason="other"}'
        values: '0x20'
      - series: 'mesh_routing_refused_total{node="a", reason="other"}'
        values: '0x20'
      - series: 'mesh_gossip_refused_total{node="a", reason="other"}'
        values: '0x20'
      - series: 'mesh_state_refused_total{node="a", reason="other"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: MeshManyRefusals
        exp_alerts: []
      - eval_time: 15m
        alertname: MeshManyRefusals
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a refuses 70 inputs a second."
              remedy: "Somebody sends rubbish or too much. The overview shows which layer and why; offending peers are banned for a while by themselves."

  - name: many bans, and a few
    interval: 1m
    input_series:
      - series: 'mesh_gateway_banned{node="a"}'
        values: '25x20'
      - series: 'mesh_gateway_banned{node="b"}'
        values: '3x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: MeshPeersBanned
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a has 25 peers banned."
              remedy: "A mesh under attack looks like this, and so does a realm whose nodes run incompatible versions."

  - name: a send queue that does not empty
    interval: 1m
    input_series:
      - series: 'mesh_gateway_queued_bytes{node="a"}'
        values: '134217728x20'
      - series: 'mesh_gateway_queued_bytes{node="b"}'
        values: '134217728 0x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: MeshSendQueueFull
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "128MiB wait in node a for its peers' sockets."
              remedy: "The uplink is slower than what the node is asked to relay, or peers read slowly."

  - name: receipts that arrive late, and other items whose lateness is allowed
    interval: 1m
    input_series:
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="a", lane="0", le="30"}'
        values: '0x40'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="a", lane="0", le="60"}'
        values: '0+10x40'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="a", lane="0", le="+Inf"}'
        values: '0+10x40'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="b", lane="3", le="30"}'
        values: '0x40'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="b", lane="3", le="+Inf"}'
        values: '0+10x40'
    alert_rule_test:
      - eval_time: 25m
        alertname: MeshGossipSlow
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "One receipt in twenty takes longer than half a minute to reach node a."
              remedy: "Look at the verification backlog and at CPU on the gossip dashboard."

  - name: evidence that stays unsigned
    interval: 1m
    input_series:
      - series: 'mesh_trust_evidence_unsigned_total{node="a"}'
        values: '0 0 0 0+1x30'
      - series: 'mesh_trust_evidence_unsigned_total{node="b"}'
        values: '7x33'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshEvidenceUnsigned
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "The gateway of node a did not sign evidence of its own node."
              remedy: "Is the gateway up, and do all services of the node share one local token?"

  - name: a full heap; pools without a maximum do not count
    interval: 1m
    input_series:
      - series: 'jvm_memory_used_bytes{node="a", service="state", area="heap", id="Tenured Gen"}'
        values: '98x20'
      - series: 'jvm_memory_max_bytes{node="a", service="state", area="heap", id="Tenured Gen"}'
        values: '100x20'
      - series: 'jvm_memory_max_bytes{node="a", service="state", area="heap", id="Survivor Space"}'
        values: '-1x20'
      - series: 'jvm_memory_used_bytes{node="a", service="trust", area="heap", id="Tenured Gen"}'
        values: '50x20'
      - series: 'jvm_memory_max_bytes{node="a", service="trust", area="heap", id="Tenured Gen"}'
        values: '100x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: MeshHeapNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, node: a, service: state}
            exp_annotations:
              summary: "The heap of state of node a is 98% full."
              remedy: "Give it more memory (mem_limit in compose, resources in the chart). Every table of a node is bounded; see its limits in the configuration reference."

  - name: a node that nobody agrees with, and one that is catching up
    interval: 1m
    input_series:
      - series: 'mesh_state_peers_differing{node="a"}'
        values: '3x30'
      - series: 'mesh_state_peers_agreeing{node="a"}'
        values: '0x30'
      - series: 'mesh_state_peers_differing{node="b"}'
        values: '3x30'
      - series: 'mesh_state_peers_agreeing{node="b"}'
        values: '0 0 0 1x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshPeersDisagree
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a has not agreed with any linked peer on the state for a quarter of an hour."
              remedy: "GET /api/v1/state shows the roots. Check the clock and the cycle length, and the fetch failures on the state dashboard."

  - name: a disk that fills up
    interval: 1m
    input_series:
      - series: 'mesh_state_disk_free_bytes{node="a"}'
        values: '2147483648 536870912x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: MeshDiskNearlyFull
        exp_alerts: []
      - eval_time: 8m
        alertname: MeshDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: critical, node: a}
            exp_annotations:
              summary: "Node a has 512MiB left where it stores chunks."
              remedy: "Give the volume more room. With none left the node refuses new capsules and keeps what it has acknowledged."

  - name: a zone that nobody serves
    interval: 1m
    input_series:
      - series: 'mesh_gateway_zones{node="a",state="unavailable"}'
        values: '1x30'
      - series: 'mesh_gateway_zones{node="b",state="unavailable"}'
        values: '1 1 0x30'
      - series: 'mesh_gateway_zones{node="b",state="local"}'
        values: '3x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshZoneUnavailable
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Nobody serves a zone that node a has shared."
              remedy: "mesh zone list names it and mesh zone show says why. Add a mirror with mesh mirror use, or share it again."

  - name: a mirror that is nearly full, one with room and one that was closed
    interval: 1m
    input_series:
      - series: 'mesh_gateway_mirror_used_bytes{node="a"}'
        values: '95x30'
      - series: 'mesh_gateway_mirror_quota_bytes{node="a"}'
        values: '100x30'
      - series: 'mesh_gateway_mirror_used_bytes{node="b"}'
        values: '85x30'
      - series: 'mesh_gateway_mirror_quota_bytes{node="b"}'
        values: '100x30'
      - series: 'mesh_gateway_mirror_used_bytes{node="c"}'
        values: '50x30'
      - series: 'mesh_gateway_mirror_quota_bytes{node="c"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshMirrorNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a has promised more than nine tenths of its mirror quotas."
              remedy: "A full mirror refuses new zones and versions, and keeps what it has. mesh mirror list shows which quota to raise."

  - name: damaged chunks of zones
    interval: 1m
    input_series:
      - series: 'mesh_gateway_zone_events_total{node="a",event="chunk-damaged"}'
        values: '0 1x30'
      - series: 'mesh_gateway_zone_events_total{node="b",event="chunk-damaged"}'
        values: '4x30'
      - series: 'mesh_gateway_zone_events_total{node="b",event="chunk-served"}'
        values: '0+9x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshZoneChunksDamaged
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a has found damaged chunks of zones on its disk."
              remedy: "Check the disk that holds the gateway's data folder."

  - name: refused zones and failed audits, each on another node, and none on a node with old counts
    interval: 1m
    input_series:
      - series: 'mesh_gateway_zone_events_total{node="a",event="mirror-full"}'
        values: '0 1x30'
      - series: 'mesh_gateway_zone_events_total{node="d",event="mirror-full"}'
        values: '4x30'
      - series: 'mesh_gateway_zone_events_total{node="e",event="storage-failed"}'
        values: '0 1x30'
      - series: 'mesh_gateway_zone_events_total{node="d",event="storage-failed"}'
        values: '4x30'
      - series: 'mesh_gateway_zone_events_total{node="b",event="audit-failed"}'
        values: '0 1x30'
      - series: 'mesh_gateway_zone_events_total{node="d",event="audit-failed"}'
        values: '4x30'
      - series: 'mesh_gateway_zone_events_total{node="c",event="directory-full"}'
        values: '0 1x30'
      - series: 'mesh_gateway_zone_events_total{node="d",event="directory-full"}'
        values: '4x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshMirrorRefusesZones
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a has refused to mirror a zone for lack of room."
              remedy: "See mesh mirror list, and raise a quota if you want to store more. Strangers may fill a tenth of theirs a day."
      - eval_time: 20m
        alertname: MeshMirrorStorageFails
        exp_alerts:
          - exp_labels: {severity: warning, node: e}
            exp_annotations:
              summary: "Node e cannot store zones, because its disk is full, read-only or broken."
              remedy: "Check the disk that holds the gateway's data folder, and mesh.gateway.zones.quota-bytes."
      - eval_time: 20m
        alertname: MeshMirrorAuditFailed
        exp_alerts:
          - exp_labels: {severity: warning, node: b}
            exp_annotations:
              summary: "A mirror has given node b a false answer about a zone that it should store."
              remedy: "Repair copies the zone to another open mirror, if there is one. mesh zone list on the owner shows the copies that remain."
      - eval_time: 20m
        alertname: MeshZoneDirectoryFull
        exp_alerts:
          - exp_labels: {severity: warning, node: c}
            exp_annotations:
              summary: "Node c has refused to list a new zone, since its directory is full."
              remedy: "Raise mesh.gateway.zones.max-heads; each head takes 20 kB of disk."

  - name: descriptors are flooded
    interval: 1m
    input_series:
      - series: 'mesh_gateway_refused_total{node="a",reason="descriptor-shelf-full"}'
        values: '0+5x30'
      - series: 'mesh_gateway_refused_total{node="b",reason="descriptor-old"}'
        values: '0+5x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshDescriptorsFull
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "Node a refuses descriptors, so new hidden services may be out of reach."
              remedy: "Raise mesh.gateway.service-limits.max-descriptors. During a flood, share through an invited mirror, which needs no descriptor."

  - name: a web mirror refuses visitors
    interval: 1m
    input_series:
      - series: 'mesh_gateway_web_spent_budgets{node="a"}'
        values: '1x30'
      - series: 'mesh_gateway_web_spent_budgets{node="b"}'
        values: '0x30'
      - series: 'mesh_gateway_web_requests_total{node="a",outcome="limited"}'
        values: '0+300x30'
      - series: 'mesh_gateway_web_requests_total{node="b",outcome="limited"}'
        values: '0+10x30'
      - series: 'mesh_gateway_web_requests_total{node="b",outcome="served"}'
        values: '0+300x30'
    alert_rule_test:
      - eval_time: 25m
        alertname: MeshWebBudgetSpent
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "A ticket on node a has used up its traffic, so its links do not open in browsers."
              remedy: "mesh mirror list shows which. Allow more with mesh mirror web, unless it is abuse."
      - eval_time: 25m
        alertname: MeshWebRefusesVisitors
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "The web mirror of node a keeps turning requests away."
              remedy: "Check that the proxy sends X-Forwarded-For. Unless it is a flood, raise mesh.gateway.web.max-connections or requests-per-second."

  - name: a node refuses a new version
    interval: 1m
    input_series:
      - series: 'mesh_gateway_follow_failed{node="a",follow="canary.shop",action="start"}'
        values: '1x20 0x10'
      - series: 'mesh_gateway_follow_failed{node="a",follow="stable.shop",action="start"}'
        values: '0x30'
      # This node recovers by itself within minutes.
      - series: 'mesh_gateway_follow_failed{node="b",follow="canary.shop",action="seed"}'
        values: '0x4 1 1 1 0x20'
    alert_rule_test:
      - eval_time: 6m
        alertname: MeshRolloutFailed
        exp_alerts:
          - exp_labels: {severity: warning, node: a, follow: canary.shop}
            exp_annotations:
              summary: "Node a cannot switch to the wanted version of canary.shop."
              remedy: "mesh capsule ps on that node gives the reason. Publish a repaired version, or point the label back; any earlier version keeps running."
      - eval_time: 22m
        alertname: MeshRolloutFailed
        exp_alerts: []

  - name: a followed label cannot be confirmed
    interval: 1m
    input_series:
      - series: 'mesh_gateway_follow_stale{node="a",follow="canary.shop",action="start"}'
        values: '1x20 0x10'
      - series: 'mesh_gateway_follow_stale{node="a",follow="stable.shop",action="start"}'
        values: '0x30'
      # This node recovers by itself within minutes.
      - series: 'mesh_gateway_follow_stale{node="b",follow="canary.shop",action="seed"}'
        values: '0x14 1 1 1 0x20'
    alert_rule_test:
      - eval_time: 16m
        alertname: MeshFollowStale
        exp_alerts:
          - exp_labels: {severity: warning, node: a, follow: canary.shop}
            exp_annotations:
              summary: "Node a cannot confirm that its version of canary.shop is the newest."
              remedy: "mesh capsule ps on that node gives the reason and the age. Check its links, and that the publisher's node runs and renews the zone."
      - eval_time: 22m
        alertname: MeshFollowStale
        exp_alerts: []
