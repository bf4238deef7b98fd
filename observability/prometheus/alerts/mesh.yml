# Each alert names the node, says what to do, and links to its section of docs/reference/alerts.md.
# These rules can share a Prometheus with other applications: they keep namespaces apart, and they select metrics that
# are not ours alone, such as "up", by the target label application="sovereign-mesh".
groups:
  - name: mesh
    rules:
      - alert: MeshServiceDown
        expr: up{application="sovereign-mesh"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.service }} service of node {{ $labels.node }} has not answered a scrape for two minutes."
          remedy: "Read the log of that service. The other services keep running, and mesh status says what is missing."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshservicedown"

      - alert: MeshNodeUnhealthy
        expr: min by (namespace, node, layer) (mesh_layer_healthy) == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.layer }} layer of node {{ $labels.node }} is not working."
          remedy: "Run mesh status on that node. It names each problem and its remedy."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshnodeunhealthy"

      - alert: MeshNodeVanished
        expr: |
          group by (namespace, node) (last_over_time(mesh_gateway_links[6h]))
            unless on (namespace, node) (mesh_gateway_links or up{application="sovereign-mesh"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has disappeared from Prometheus."
          remedy: "Check that its pod or its scrape target still exists. If you removed the node on purpose, silence this alert for six hours."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshnodevanished"

      # The subquery follows a service across the changing addresses of its pod.
      - alert: MeshServiceRestarting
        expr: changes(max by (namespace, node, service) (process_start_time_seconds{application="sovereign-mesh"})[30m:15s]) >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.service }} service of node {{ $labels.node }} keeps restarting."
          remedy: "Upgrades and replaced pods count as restarts. If you made none, read the end of its previous log. If that gives no reason, look for OOMKilled in docker inspect or kubectl describe pod, and raise the memory limit."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshservicerestarting"

      - alert: MeshTargetUnlabelled
        expr: group by (namespace, node) (mesh_gateway_links{application!="sovereign-mesh"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Some alerts cannot see node {{ $labels.node }}, because its scrape targets lack a label."
          remedy: "Add the label application with the value sovereign-mesh to all targets of that node."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshtargetunlabelled"

      - alert: MeshHeapNearlyFull
        expr: |
          sum by (namespace, node, service) (jvm_memory_used_bytes{application="sovereign-mesh", area="heap"})
            / sum by (namespace, node, service) (jvm_memory_max_bytes{application="sovereign-mesh", area="heap"} > 0) > 0.95
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The heap of {{ $labels.service }} of node {{ $labels.node }} is {{ $value | humanizePercentage }} full."
          remedy: "Give the service more memory, with mem_limit under Compose or resources in the chart. You can also lower the limits of its tables in the settings."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshheapnearlyfull"

      - alert: MeshDiskFillingUp
        expr: |
          min by (namespace, node) (
            mesh_disk_free_bytes < 0.25 * mesh_disk_size_bytes and predict_linear(mesh_disk_free_bytes[6h], 86400) < 0
          )
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "A volume of node {{ $labels.node }} will be full within a day."
          remedy: "Enlarge the volume, or lower the quotas for capsules and mirrored zones. The fleet dashboard shows which volume it is."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshdiskfillingup"

      - alert: MeshDiskNearlyFull
        expr: >-
          min by (namespace, node) (
            (mesh_disk_free_bytes unless mesh_disk_free_bytes >= clamp_min(0.25 * mesh_disk_size_bytes, 335544320))
            or (mesh_state_disk_free_bytes unless on (namespace, node) mesh_disk_free_bytes)
          ) < 1073741824
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "A volume of node {{ $labels.node }} has only {{ $value | humanize1024 }}B left."
          remedy: "Free some space or enlarge the volume. A full node refuses new capsules and zones, and keeps what it has acknowledged."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshdisknearlyfull"

      - alert: MeshTrafficNearLimit
        expr: max by (namespace, node) (mesh_gateway_traffic_month_bytes / (mesh_gateway_traffic_limit_bytes > 0)) >= 0.8 < 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has used {{ $value | humanizePercentage }} of its monthly traffic."
          remedy: "At 90 % the node stops offering to relay and to serve strangers. Raise mesh.gateway.monthly-traffic-bytes if your contract allows it."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshtrafficnearlimit"

      - alert: MeshTrafficLimitReached
        expr: max by (namespace, node) (mesh_gateway_traffic_month_bytes / (mesh_gateway_traffic_limit_bytes > 0)) >= 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} has reached its monthly traffic limit and has closed its links."
          remedy: "Wait for the next period, or raise mesh.gateway.monthly-traffic-bytes and restart the gateway."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshtrafficlimitreached"

      - alert: MeshNodeAlone
        expr: sum by (namespace, node) (mesh_gateway_links) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has had no link to any peer for ten minutes."
          remedy: "Check that TCP port 40511 and UDP port 40512 are reachable and that the realm is right, or join by an invitation."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshnodealone"

      - alert: MeshMemberMissing
        expr: max by (namespace, node, member) (mesh_gateway_member_since_seconds{state="missing"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has lost its link with the member {{ $labels.member }}."
          remedy: "Run mesh peers members on that node to see why. If the member is gone for good, run mesh peers retire."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmembermissing"

      - alert: MeshMemberDiffers
        expr: max by (namespace, node, member) (mesh_gateway_member_since_seconds{reason="roots-differ"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The state of node {{ $labels.node }} keeps differing from that of the member {{ $labels.member }}."
          remedy: "Run mesh status on both nodes, and check their state layers, clocks and disks. A node that is still catching up needs no help."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmemberdiffers"

      - alert: MeshDialsFail
        expr: |
          sum by (namespace, node) (rate(mesh_discovery_dials_failed_total[15m]))
            > 0.8 * sum by (namespace, node) (rate(mesh_discovery_dials_total[15m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "More than 80 % of the outgoing connections of node {{ $labels.node }} fail."
          remedy: "Unless its peers were down or have changed their addresses, check that the firewall or NetworkPolicy allows outgoing connections. Also check the clock, because certificates and beacons expire quickly."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshdialsfail"

      - alert: MeshCircuitsFail
        expr: |
          sum by (namespace, node) (rate(mesh_routing_build_failures_total[10m]))
            > sum by (namespace, node) (rate(mesh_routing_build_seconds_count[10m]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More circuits of node {{ $labels.node }} fail than are built."
          remedy: "The routing dashboard shows the reasons. Usually the node has too few peers, or its clock is wrong."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshcircuitsfail"

      - alert: MeshManyRefusals
        expr: sum by (namespace, node) (rate(mesh_refusals_total[5m])) > 50
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} refuses {{ $value | humanize }} inputs a second."
          remedy: "A peer is sending invalid data, or too much. The overview dashboard shows the layer. The node bans such peers for a while without your help."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmanyrefusals"

      - alert: MeshPeersBanned
        expr: sum by (namespace, node) (mesh_gateway_banned) > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has {{ $value }} peers banned."
          remedy: "Check that the nodes of the realm run compatible versions. If they do, the mesh is probably under attack."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshpeersbanned"

      - alert: MeshSendQueueFull
        expr: sum by (namespace, node) (mesh_gateway_queued_bytes) > 67108864
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has {{ $value | humanize1024 }}B waiting to be sent."
          remedy: "Check the uplink. Either it is too slow for what the node relays, or the peers read slowly."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshsendqueuefull"

      - alert: MeshGossipSlow
        expr: |
          histogram_quantile(0.95, sum by (namespace, node, le) (rate(mesh_gossip_delivery_latency_seconds_bucket{lane="0"}[10m]))) > 30
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One receipt in twenty takes longer than half a minute to reach node {{ $labels.node }}."
          remedy: "Look at the verification backlog on the gossip dashboard. If it grows, give the gossip service more CPU."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshgossipslow"

      - alert: MeshEvidenceUnsigned
        expr: sum by (namespace, node) (increase(mesh_trust_evidence_unsigned_total[15m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The gateway of node {{ $labels.node }} did not sign evidence of its own node."
          remedy: "Check that the gateway is running, and that all services of the node share one local token."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshevidenceunsigned"

      - alert: MeshPeersDisagree
        expr: |
          sum by (namespace, node) (mesh_state_peers_differing) > 0 and sum by (namespace, node) (mesh_state_peers_agreeing) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has not agreed with any linked peer on the state for a quarter of an hour."
          remedy: "Check the clock, the cycle length, and the fetch failures on the state dashboard. GET /api/v1/state shows the roots."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshpeersdisagree"

      - alert: MeshExposedServiceDown
        expr: max by (namespace, node) (mesh_finding{code="GATEWAY-SERVICE-TARGET-DOWN"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A program that node {{ $labels.node }} exposes does not answer."
          remedy: "Run mesh status to see which program it is. Start it again, or stop exposing it."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshexposedservicedown"

      - alert: MeshZoneUnavailable
        expr: sum by (namespace, node) (mesh_gateway_zones{state="unavailable"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Nobody serves a zone that node {{ $labels.node }} has shared."
          remedy: "Find the zone with mesh zone list and the reason with mesh zone show. Add a mirror with mesh mirror use, or share the files again."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshzoneunavailable"

      - alert: MeshMirrorNearlyFull
        expr: sum by (namespace, node) (mesh_gateway_mirror_used_bytes) > 0.9 * (sum by (namespace, node) (mesh_gateway_mirror_quota_bytes) > 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has promised more than nine tenths of its mirror quotas."
          remedy: "Run mesh mirror list to see which quota to raise. A full mirror refuses new zones and versions, and keeps what it has."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmirrornearlyfull"

      - alert: MeshZoneChunksDamaged
        expr: sum by (namespace, node) (increase(mesh_gateway_zone_events_total{event="chunk-damaged"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has found damaged chunks of zones on its disk."
          remedy: "Check the disk that holds the gateway's data folder."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshzonechunksdamaged"

      - alert: MeshMirrorRefusesZones
        expr: sum by (namespace, node) (increase(mesh_gateway_zone_events_total{event="mirror-full"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has refused to mirror a zone for lack of room."
          remedy: "Run mesh mirror list, and raise a quota if you want to store more. Strangers can fill only a tenth of the open quota each day."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmirrorrefuseszones"

      - alert: MeshMirrorStorageFails
        expr: sum by (namespace, node) (increase(mesh_gateway_zone_events_total{event="storage-failed"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot store zones, because its disk is full, read-only or broken."
          remedy: "Check the disk that holds the gateway's data folder, and mesh.gateway.zones.quota-bytes."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmirrorstoragefails"

      - alert: MeshMirrorAuditFailed
        expr: sum by (namespace, node) (increase(mesh_gateway_zone_events_total{event="audit-failed"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A mirror has given node {{ $labels.node }} a false answer about a zone that it should store."
          remedy: "Run mesh zone list on the owner's node to see how many copies remain. The zone is copied to another open mirror automatically, if there is one."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshmirrorauditfailed"

      - alert: MeshZoneDirectoryFull
        expr: sum by (namespace, node) (increase(mesh_gateway_zone_events_total{event="directory-full"}[1h])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has refused to list a new zone, since its directory is full."
          remedy: "Raise mesh.gateway.zones.max-heads. Each record takes 20 kB of disk space."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshzonedirectoryfull"

      # Nodes up to 0.3.0 create this counter at its first event, which increase() alone would miss.
      - alert: MeshDescriptorsFull
        expr: |
          sum by (namespace, node) (
            increase(mesh_gateway_refused_total{reason="descriptor-shelf-full"}[1h]) > 0
              or mesh_gateway_refused_total{reason="descriptor-shelf-full"}
                unless mesh_gateway_refused_total{reason="descriptor-shelf-full"} offset 1h
          ) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} refuses descriptors, so new hidden services may be out of reach."
          remedy: "Raise mesh.gateway.service-limits.max-descriptors. During a flood, share through an invited mirror, which needs no descriptor."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshdescriptorsfull"

      - alert: MeshWebBudgetSpent
        expr: max by (namespace, node) (mesh_gateway_web_spent_budgets) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A ticket on node {{ $labels.node }} has used up its traffic, so its links do not open in browsers."
          remedy: "Find the ticket with mesh mirror list. Unless it is being abused, allow more traffic with mesh mirror web."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshwebbudgetspent"

      - alert: MeshWebRefusesVisitors
        expr: sum by (namespace, node) (rate(mesh_gateway_web_requests_total{outcome=~"busy|limited"}[5m])) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The web mirror of node {{ $labels.node }} keeps turning requests away."
          remedy: "Check that the proxy sends X-Forwarded-For and that mesh.gateway.web.proxies is right. Unless this is a flood, raise mesh.gateway.web.max-connections or requests-per-second."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshwebrefusesvisitors"

      - alert: MeshRolloutFailed
        expr: max by (namespace, node, follow) (mesh_gateway_follow_failed) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot switch to the wanted version of {{ $labels.follow }}."
          remedy: "Run mesh capsule ps on that node for the reason. Publish a repaired version, or point the label back. Any earlier version keeps running."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshrolloutfailed"

      - alert: MeshRolloutBehind
        expr: max by (namespace, node, follow) (mesh_gateway_follow_behind_seconds) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has not taken a due version of {{ $labels.follow }} for over an hour."
          remedy: "Run mesh capsule ps on that node. If it is still fetching, check its connection, add a seed, or release less often."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshrolloutbehind"

      - alert: MeshRolloutStuck
        expr: max by (namespace, node, label) (mesh_gateway_rollout_failed > 0 or mesh_gateway_rollout_pending_seconds > 3600)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The release of {{ $labels.label }}, which node {{ $labels.node }} publishes, has failed on a server or has not reached all within an hour."
          remedy: "Run mesh rollout status on that node. Repair or forget the server that it names, or go back with mesh rollout undo --last-good."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshrolloutstuck"

      - alert: MeshSiteErrors
        expr: >-
          sum by (namespace, node, site) (rate(mesh_gateway_site_requests_seconds_count{status="5xx"}[5m]))
            > 0.05 * sum by (namespace, node, site) (rate(mesh_gateway_site_requests_seconds_count[5m]))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 5 % of the requests to {{ $labels.site }} fail on node {{ $labels.node }}."
          remedy: "Run mesh capsule logs on that node. If the errors began with a release, go back with mesh rollout undo."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshsiteerrors"

      - alert: MeshFollowExpiring
        expr: max by (namespace, node, follow) (mesh_gateway_follow_expiring) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The label {{ $labels.follow }}, which node {{ $labels.node }} follows, will expire, and no new follower can start after that."
          remedy: "Start the publisher's node, which then renews the zone. Run mesh capsule ps on the follower to see the date."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshfollowexpiring"

      - alert: MeshFollowStale
        expr: max by (namespace, node, follow) (mesh_gateway_follow_stale) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot confirm that its version of {{ $labels.follow }} is the newest."
          remedy: "Run mesh capsule ps on that node for the reason. Check that it has peers, and that the publisher's node is running and renews the zone."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshfollowstale"

      - alert: MeshRealmKeyUnusable
        expr: min by (namespace, node) (mesh_gateway_realm_key_file_usable) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} cannot use its realm key file, and would not start again."
          remedy: "Run mesh status on that node for the cause, and repair the file or the Secret. Until then, the node keeps its last good keys."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshrealmkeyunusable"

      - alert: MeshRealmKeyLacking
        expr: max by (namespace, node) (mesh_gateway_realm_key_lacking{preferred="true"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Some members lack the realm key that node {{ $labels.node }} prefers."
          remedy: "Run mesh status on that node to see which ones. Give the new key to those that should stay, and then remove the old key everywhere."
          runbook_url: "{{ or $externalLabels.mesh_manual `docs` }}/reference/alerts.md#meshrealmkeylacking"
