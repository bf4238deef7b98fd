# promtool test rules mesh_test.yml
rule_files: [../alerts/mesh.yml]
evaluation_interval: 1m

tests:
  - name: a service that is gone
    interval: 1m
    input_series:
      - series: 'up{application="sovereign-mesh", node="a", service="gossip"}'
        values: '1 1 1 0x10'
      - series: 'up{application="sovereign-mesh", node="a", service="state"}'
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
          - exp_labels: {severity: critical, application: sovereign-mesh, node: a, service: gossip}
            exp_annotations:
              summary: "The gossip service of node a has not answered a scrape for two minutes."
              remedy: "Read the log of that service. The other services keep running, and mesh status says what is missing."
              runbook_url: docs/reference/alerts.md#meshservicedown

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
              runbook_url: docs/reference/alerts.md#meshnodealone

  - name: a member that is missing, one that was stopped, and one that was retired
    interval: 1m
    input_series:
      - series: 'mesh_gateway_member_since_seconds{node="a", member="b", state="missing"}'
        values: '1800000000x10'
      - series: 'mesh_gateway_member_since_seconds{node="a", member="c", state="stopped"}'
        values: '1800000000x10'
      - series: 'mesh_gateway_member_since_seconds{node="a", member="d", state="retired"}'
        values: '1800000000x10'
    alert_rule_test:
      - eval_time: 1m
        alertname: MeshMemberMissing
        exp_alerts: []
      - eval_time: 3m
        alertname: MeshMemberMissing
        exp_alerts:
          - exp_labels: {severity: warning, node: a, member: b}
            exp_annotations:
              summary: "Node a has lost its link with the member b."
              remedy: "Run mesh peers members on that node to see why. If the member is gone for good, run mesh peers retire."
              runbook_url: docs/reference/alerts.md#meshmembermissing

  - name: a member whose roots keep differing, and one whose roots agree again
    interval: 1m
    input_series:
      - series: 'mesh_gateway_member_since_seconds{node="a", member="b", state="linked", reason="roots-differ"}'
        values: '1800000000x15'
      - series: 'mesh_gateway_member_since_seconds{node="a", member="c", state="linked", reason="roots-differ"}'
        values: '1800000000x8 stale'
    alert_rule_test:
      - eval_time: 9m
        alertname: MeshMemberDiffers
        exp_alerts: []
      - eval_time: 11m
        alertname: MeshMemberDiffers
        exp_alerts:
          - exp_labels: {severity: warning, node: a, member: b}
            exp_annotations:
              summary: "The state of node a keeps differing from that of the member b."
              remedy: "Run mesh status on both nodes, and check their state layers, clocks and disks. A node that is still catching up needs no help."
              runbook_url: docs/reference/alerts.md#meshmemberdiffers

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
              summary: "More than 80 % of the outgoing connections of node a fail."
              remedy: "Unless its peers were down or have changed their addresses, check that the firewall or NetworkPolicy allows outgoing connections. Also check the clock, because certificates and beacons expire quickly."
              runbook_url: docs/reference/alerts.md#meshdialsfail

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
              remedy: "The routing dashboard shows the reasons. Usually the node has too few peers, or its clock is wrong."
              runbook_url: docs/reference/alerts.md#meshcircuitsfail

  - name: a flood of refused inputs, spread over layers
    interval: 1m
    input_series:
      - series: 'mesh_refusals_total{node="a", layer="gateway"}'
        values: '0+3000x20'
      - series: 'mesh_refusals_total{node="a", layer="discovery"}'
        values: '0+1200x20'
      - series: 'mesh_refusals_total{node="a", layer="trust"}'
        values: '0x20'
      - series: 'mesh_refusals_total{node="a", layer="routing"}'
        values: '0x20'
      - series: 'mesh_refusals_total{node="a", layer="gossip"}'
        values: '0x20'
      - series: 'mesh_refusals_total{node="a", layer="state"}'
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
              remedy: "A peer is sending invalid data, or too much. The overview dashboard shows the layer. The node bans such peers for a while without your help."
              runbook_url: docs/reference/alerts.md#meshmanyrefusals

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
              remedy: "Check that the nodes of the realm run compatible versions. If they do, the mesh is probably under attack."
              runbook_url: docs/reference/alerts.md#meshpeersbanned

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
              summary: "Node a has 128MiB waiting to be sent."
              remedy: "Check the uplink. Either it is too slow for what the node relays, or the peers read slowly."
              runbook_url: docs/reference/alerts.md#meshsendqueuefull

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
              remedy: "Look at the verification backlog on the gossip dashboard. If it grows, give the gossip service more CPU."
              runbook_url: docs/reference/alerts.md#meshgossipslow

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
              remedy: "Check that the gateway is running, and that all services of the node share one local token."
              runbook_url: docs/reference/alerts.md#meshevidenceunsigned

  - name: a full heap; pools without a maximum do not count
    interval: 1m
    input_series:
      - series: 'jvm_memory_used_bytes{application="sovereign-mesh", node="a", service="state", area="heap", id="Tenured Gen"}'
        values: '98x20'
      - series: 'jvm_memory_max_bytes{application="sovereign-mesh", node="a", service="state", area="heap", id="Tenured Gen"}'
        values: '100x20'
      - series: 'jvm_memory_max_bytes{application="sovereign-mesh", node="a", service="state", area="heap", id="Survivor Space"}'
        values: '-1x20'
      - series: 'jvm_memory_used_bytes{application="sovereign-mesh", node="a", service="trust", area="heap", id="Tenured Gen"}'
        values: '50x20'
      - series: 'jvm_memory_max_bytes{application="sovereign-mesh", node="a", service="trust", area="heap", id="Tenured Gen"}'
        values: '100x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: MeshHeapNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, node: a, service: state}
            exp_annotations:
              summary: "The heap of state of node a is 98% full."
              remedy: "Give the service more memory, with mem_limit under Compose or resources in the chart. You can also lower the limits of its tables in the settings."
              runbook_url: docs/reference/alerts.md#meshheapnearlyfull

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
              remedy: "Check the clock, the cycle length, and the fetch failures on the state dashboard. GET /api/v1/state shows the roots."
              runbook_url: docs/reference/alerts.md#meshpeersdisagree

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
              summary: "A volume of node a has only 512MiB left."
              remedy: "Free some space or enlarge the volume. A full node refuses new capsules and zones, and keeps what it has acknowledged."
              runbook_url: docs/reference/alerts.md#meshdisknearlyfull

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
              remedy: "Find the zone with mesh zone list and the reason with mesh zone show. Add a mirror with mesh mirror use, or share the files again."
              runbook_url: docs/reference/alerts.md#meshzoneunavailable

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
              remedy: "Run mesh mirror list to see which quota to raise. A full mirror refuses new zones and versions, and keeps what it has."
              runbook_url: docs/reference/alerts.md#meshmirrornearlyfull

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
              runbook_url: docs/reference/alerts.md#meshzonechunksdamaged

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
              remedy: "Run mesh mirror list, and raise a quota if you want to store more. Strangers can fill only a tenth of the open quota each day."
              runbook_url: docs/reference/alerts.md#meshmirrorrefuseszones
      - eval_time: 20m
        alertname: MeshMirrorStorageFails
        exp_alerts:
          - exp_labels: {severity: warning, node: e}
            exp_annotations:
              summary: "Node e cannot store zones, because its disk is full, read-only or broken."
              remedy: "Check the disk that holds the gateway's data folder, and mesh.gateway.zones.quota-bytes."
              runbook_url: docs/reference/alerts.md#meshmirrorstoragefails
      - eval_time: 20m
        alertname: MeshMirrorAuditFailed
        exp_alerts:
          - exp_labels: {severity: warning, node: b}
            exp_annotations:
              summary: "A mirror has given node b a false answer about a zone that it should store."
              remedy: "Run mesh zone list on the owner's node to see how many copies remain. The zone is copied to another open mirror automatically, if there is one."
              runbook_url: docs/reference/alerts.md#meshmirrorauditfailed
      - eval_time: 20m
        alertname: MeshZoneDirectoryFull
        exp_alerts:
          - exp_labels: {severity: warning, node: c}
            exp_annotations:
              summary: "Node c has refused to list a new zone, since its directory is full."
              remedy: "Raise mesh.gateway.zones.max-heads. Each record takes 20 kB of disk space."
              runbook_url: docs/reference/alerts.md#meshzonedirectoryfull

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
              runbook_url: docs/reference/alerts.md#meshdescriptorsfull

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
              remedy: "Find the ticket with mesh mirror list. Unless it is being abused, allow more traffic with mesh mirror web."
              runbook_url: docs/reference/alerts.md#meshwebbudgetspent
      - eval_time: 25m
        alertname: MeshWebRefusesVisitors
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: "The web mirror of node a keeps turning requests away."
              remedy: "Check that the proxy sends X-Forwarded-For and that mesh.gateway.web.proxies is right. Unless this is a flood, raise mesh.gateway.web.max-connections or requests-per-second."
              runbook_url: docs/reference/alerts.md#meshwebrefusesvisitors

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
              remedy: "Run mesh capsule ps on that node for the reason. Publish a repaired version, or point the label back. Any earlier version keeps running."
              runbook_url: docs/reference/alerts.md#meshrolloutfailed
      - eval_time: 22m
        alertname: MeshRolloutFailed
        exp_alerts: []

  - name: a follower falls behind its label
    interval: 1m
    input_series:
      - series: 'mesh_gateway_follow_behind_seconds{node="a",follow="stable.shop",action="folder"}'
        values: '0+60x70 0x10'
      # This node finishes a slow download within the hour.
      - series: 'mesh_gateway_follow_behind_seconds{node="b",follow="stable.shop",action="start"}'
        values: '0x15 0+60x55 0x10'
    alert_rule_test:
      - eval_time: 68m
        alertname: MeshRolloutBehind
        exp_alerts:
          - exp_labels: {severity: warning, node: a, follow: stable.shop}
            exp_annotations:
              summary: "Node a has not taken a due version of stable.shop for over an hour."
              remedy: "Run mesh capsule ps on that node. If it is still fetching, check its connection, add a seed, or release less often."
              runbook_url: docs/reference/alerts.md#meshrolloutbehind
      - eval_time: 75m
        alertname: MeshRolloutBehind
        exp_alerts: []

  - name: a publisher's rollouts fail and lag
    interval: 1m
    input_series:
      - series: 'mesh_gateway_rollout_failed{node="a",label="stable.shop"}'
        values: '1x70 0x10'
      - series: 'mesh_gateway_rollout_pending_seconds{node="a",label="canary.shop"}'
        values: '0+60x70 0x10'
    alert_rule_test:
      - eval_time: 68m
        alertname: MeshRolloutStuck
        exp_alerts:
          - exp_labels: {severity: warning, node: a, label: stable.shop}
            exp_annotations:
              summary: "The release of stable.shop, which node a publishes, has failed on a server or has not reached all within an hour."
              remedy: "Run mesh rollout status on that node. Repair or forget the server that it names, or go back with mesh rollout undo --last-good."
              runbook_url: docs/reference/alerts.md#meshrolloutstuck
          - exp_labels: {severity: warning, node: a, label: canary.shop}
            exp_annotations:
              summary: "The release of canary.shop, which node a publishes, has failed on a server or has not reached all within an hour."
              remedy: "Run mesh rollout status on that node. Repair or forget the server that it names, or go back with mesh rollout undo --last-good."
              runbook_url: docs/reference/alerts.md#meshrolloutstuck
      - eval_time: 75m
        alertname: MeshRolloutStuck
        exp_alerts: []

  - name: a site answers with errors
    interval: 1m
    input_series:
      - series: 'mesh_gateway_site_requests_seconds_count{node="a",site="stable.shop",status="2xx"}'
        values: '0+90x40'
      - series: 'mesh_gateway_site_requests_seconds_count{node="a",site="stable.shop",status="5xx"}'
        values: '0+10x20 200x20'
    alert_rule_test:
      - eval_time: 18m
        alertname: MeshSiteErrors
        exp_alerts:
          - exp_labels: {severity: warning, node: a, site: stable.shop}
            exp_annotations:
              summary: "More than 5 % of the requests to stable.shop fail on node a."
              remedy: "Run mesh capsule logs on that node. If the errors began with a release, go back with mesh rollout undo."
              runbook_url: docs/reference/alerts.md#meshsiteerrors
      - eval_time: 30m
        alertname: MeshSiteErrors
        exp_alerts: []

  - name: a followed label is about to expire
    interval: 1m
    input_series:
      - series: 'mesh_gateway_follow_expiring{node="a",follow="stable.shop",action="seed"}'
        values: '1x20 0x10'
      - series: 'mesh_gateway_follow_expiring{node="a",follow="canary.shop",action="seed"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 16m
        alertname: MeshFollowExpiring
        exp_alerts:
          - exp_labels: {severity: warning, node: a, follow: stable.shop}
            exp_annotations:
              summary: "The label stable.shop, which node a follows, will expire, and no new follower can start after that."
              remedy: "Start the publisher's node, which then renews the zone. Run mesh capsule ps on the follower to see the date."
              runbook_url: docs/reference/alerts.md#meshfollowexpiring
      - eval_time: 22m
        alertname: MeshFollowExpiring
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
              remedy: "Run mesh capsule ps on that node for the reason. Check that it has peers, and that the publisher's node is running and renews the zone."
              runbook_url: docs/reference/alerts.md#meshfollowstale
      - eval_time: 22m
        alertname: MeshFollowStale
        exp_alerts: []

  - name: a namesake in another namespace does not hide a node that is alone
    interval: 1m
    input_series:
      - series: 'mesh_gateway_links{namespace="prod", node="a"}'
        values: '0x20'
      - series: 'mesh_gateway_links{namespace="staging", node="a"}'
        values: '2x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: MeshNodeAlone
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Node a has had no link to any peer for ten minutes."
              remedy: "Check that TCP port 40511 and UDP port 40512 are reachable and that the realm is right, or join by an invitation."
              runbook_url: docs/reference/alerts.md#meshnodealone

  - name: a node vanishes, while another is only down
    interval: 1m
    input_series:
      - series: 'mesh_gateway_links{namespace="prod", node="a"}'
        values: '2 2 stale'
      - series: 'up{application="sovereign-mesh", namespace="prod", node="a"}'
        values: '1 1 stale'
      - series: 'up{job="shop", namespace="prod", node="a"}'
        values: '1x20'
      - series: 'mesh_gateway_links{namespace="staging", node="a"}'
        values: '2x20'
      - series: 'mesh_gateway_links{namespace="prod", node="b"}'
        values: '2 2 stale'
      - series: 'up{application="sovereign-mesh", namespace="prod", node="b"}'
        values: '1 1 0x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: MeshNodeVanished
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Node a has disappeared from Prometheus."
              remedy: "Check that its pod or its scrape target still exists. If you removed the node on purpose, silence this alert for six hours."
              runbook_url: docs/reference/alerts.md#meshnodevanished

  - name: a service restarts again and again, also under a new address
    interval: 1m
    input_series:
      - series: 'process_start_time_seconds{application="sovereign-mesh", namespace="prod", node="a", service="state", instance="old"}'
        values: '1 60 stale'
      - series: 'process_start_time_seconds{application="sovereign-mesh", namespace="prod", node="a", service="state", instance="new"}'
        values: '_ _ _ 180 240x10'
    alert_rule_test:
      - eval_time: 8m
        alertname: MeshServiceRestarting
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a, service: state}
            exp_annotations:
              summary: "The state service of node a keeps restarting."
              remedy: "Upgrades and replaced pods count as restarts. If you made none, read the end of its previous log. If that gives no reason, look for OOMKilled in docker inspect or kubectl describe pod, and raise the memory limit."
              runbook_url: docs/reference/alerts.md#meshservicerestarting

  - name: the runtime is frozen
    interval: 1m
    input_series:
      - series: 'mesh_layer_healthy{namespace="prod", node="a", layer="runtime"}'
        values: '1 0x10'
      - series: 'mesh_layer_healthy{namespace="prod", node="a", layer="state"}'
        values: '1x11'
    alert_rule_test:
      - eval_time: 6m
        alertname: MeshNodeUnhealthy
        exp_alerts:
          - exp_labels: {severity: critical, namespace: prod, node: a, layer: runtime}
            exp_annotations:
              summary: "The runtime layer of node a is not working."
              remedy: "Run mesh status on that node. It names each problem and its remedy."
              runbook_url: docs/reference/alerts.md#meshnodeunhealthy

  - name: a scrape configuration lacks the label
    interval: 1m
    input_series:
      - series: 'mesh_gateway_links{namespace="prod", node="a"}'
        values: '2x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: MeshTargetUnlabelled
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Some alerts cannot see node a, because its scrape targets lack a label."
              remedy: "Add the label application with the value sovereign-mesh to all targets of that node."
              runbook_url: docs/reference/alerts.md#meshtargetunlabelled

  - name: an exposed program is gone
    interval: 1m
    input_series:
      - series: 'mesh_finding{namespace="prod", node="a", code="GATEWAY-SERVICE-TARGET-DOWN", severity="warning"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: MeshExposedServiceDown
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "A program that node a exposes does not answer."
              remedy: "Run mesh status to see which program it is. Start it again, or stop exposing it."
              runbook_url: docs/reference/alerts.md#meshexposedservicedown

  - name: a small volume is almost empty, and then fills
    interval: 1m
    input_series:
      - series: 'mesh_disk_free_bytes{node="a", layer="state"}'
        values: '1e9x10 268435456x10'
      - series: 'mesh_state_disk_free_bytes{node="a"}'
        values: '1e9x10 268435456x10'
      - series: 'mesh_disk_size_bytes{node="a", layer="state"}'
        values: '1073741824x21'
    alert_rule_test:
      - {eval_time: 10m, alertname: MeshDiskNearlyFull, exp_alerts: []}
      - eval_time: 20m
        alertname: MeshDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: critical, node: a}
            exp_annotations:
              summary: "A volume of node a has only 256MiB left."
              remedy: "Free some space or enlarge the volume. A full node refuses new capsules and zones, and keeps what it has acknowledged."
              runbook_url: docs/reference/alerts.md#meshdisknearlyfull

  - name: only the volume with the mirrored zones is nearly full
    interval: 1m
    input_series:
      - series: 'mesh_disk_free_bytes{namespace="prod", node="a", layer="gateway"}'
        values: '536870912x10'
      - series: 'mesh_disk_free_bytes{namespace="prod", node="a", layer="state"}'
        values: '74e9x10'
      - series: 'mesh_state_disk_free_bytes{namespace="prod", node="a"}'
        values: '74e9x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: MeshDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: critical, namespace: prod, node: a}
            exp_annotations:
              summary: "A volume of node a has only 512MiB left."
              remedy: "Free some space or enlarge the volume. A full node refuses new capsules and zones, and keeps what it has acknowledged."
              runbook_url: docs/reference/alerts.md#meshdisknearlyfull

  - name: a volume loses a gigabyte an hour
    interval: 1m
    input_series:
      - series: 'mesh_disk_free_bytes{namespace="prod", node="a"}'
        values: '20e9-17e6x40'
      - series: 'mesh_disk_size_bytes{namespace="prod", node="a"}'
        values: '100e9x40'
    alert_rule_test:
      - eval_time: 35m
        alertname: MeshDiskFillingUp
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "A volume of node a will be full within a day."
              remedy: "Enlarge the volume, or lower the quotas for capsules and mirrored zones. The fleet dashboard shows which volume it is."
              runbook_url: docs/reference/alerts.md#meshdiskfillingup

  - name: a counter appears with its first events and stays there
    interval: 1m
    input_series:
      - series: 'mesh_gateway_refused_total{namespace="prod", node="a", reason="descriptor-shelf-full"}'
        values: '_ _ 40x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: MeshDescriptorsFull
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Node a refuses descriptors, so new hidden services may be out of reach."
              remedy: "Raise mesh.gateway.service-limits.max-descriptors. During a flood, share through an invited mirror, which needs no descriptor."
              runbook_url: docs/reference/alerts.md#meshdescriptorsfull

  - name: a node nears its monthly traffic limit
    interval: 1m
    input_series:
      - series: 'mesh_gateway_traffic_month_bytes{namespace="prod", node="a"}'
        values: '80x5'
      - series: 'mesh_gateway_traffic_limit_bytes{namespace="prod", node="a"}'
        values: '100x5'
      - series: 'mesh_gateway_traffic_month_bytes{namespace="prod", node="b"}'
        values: '100x5'
      - series: 'mesh_gateway_traffic_limit_bytes{namespace="prod", node="b"}'
        values: '100x5'
    alert_rule_test:
      - eval_time: 3m
        alertname: MeshTrafficNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Node a has used 80% of its monthly traffic."
              remedy: "At 90 % the node stops offering to relay and to serve strangers. Raise mesh.gateway.monthly-traffic-bytes if your contract allows it."
              runbook_url: docs/reference/alerts.md#meshtrafficnearlimit

  - name: a node reaches its monthly traffic limit
    interval: 1m
    input_series:
      - series: 'mesh_gateway_traffic_month_bytes{namespace="prod", node="a"}'
        values: '100x5'
      - series: 'mesh_gateway_traffic_limit_bytes{namespace="prod", node="a"}'
        values: '100x5'
      - series: 'mesh_gateway_traffic_month_bytes{namespace="prod", node="b"}'
        values: '99x5'
      - series: 'mesh_gateway_traffic_limit_bytes{namespace="prod", node="b"}'
        values: '100x5'
    alert_rule_test:
      - eval_time: 3m
        alertname: MeshTrafficLimitReached
        exp_alerts:
          - exp_labels: {severity: critical, namespace: prod, node: a}
            exp_annotations:
              summary: "Node a has reached its monthly traffic limit and has closed its links."
              remedy: "Wait for the next period, or raise mesh.gateway.monthly-traffic-bytes and restart the gateway."
              runbook_url: docs/reference/alerts.md#meshtrafficlimitreached

  - name: a realm key file breaks on one node, and briefly on another
    interval: 1m
    input_series:
      - series: 'mesh_gateway_realm_key_file_usable{namespace="prod", node="a"}'
        values: '0x10'
      - series: 'mesh_gateway_realm_key_file_usable{namespace="prod", node="b"}'
        values: '0 0 1x8'
    alert_rule_test:
      - eval_time: 3m
        alertname: MeshRealmKeyUnusable
        exp_alerts: []
      - eval_time: 8m
        alertname: MeshRealmKeyUnusable
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Node a cannot use its realm key file, and would not start again."
              remedy: "Run mesh status on that node for the cause, and repair the file or the Secret. Until then, the node keeps its last good keys."
              runbook_url: docs/reference/alerts.md#meshrealmkeyunusable

  - name: members lack a new realm key, while others lack only an old one
    interval: 1m
    input_series:
      - series: 'mesh_gateway_realm_key_lacking{namespace="prod", node="a", preferred="true"}'
        values: '2x70'
      - series: 'mesh_gateway_realm_key_lacking{namespace="prod", node="b", preferred="true"}'
        values: '0x70'
      - series: 'mesh_gateway_realm_key_lacking{namespace="prod", node="b", preferred="false"}'
        values: '3x70'
    alert_rule_test:
      - eval_time: 50m
        alertname: MeshRealmKeyLacking
        exp_alerts: []
      - eval_time: 65m
        alertname: MeshRealmKeyLacking
        exp_alerts:
          - exp_labels: {severity: warning, namespace: prod, node: a}
            exp_annotations:
              summary: "Some members lack the realm key that node a prefers."
              remedy: "Run mesh status on that node to see which ones. Give the new key to those that should stay, and then remove the old key everywhere."
              runbook_url: docs/reference/alerts.md#meshrealmkeylacking
