# promtool test rules silent_test.yml
rule_files: [../alerts/mesh.yml]
evaluation_interval: 1m

tests:
  - name: another application is broken, while our node's troubles are small, brief or long past
    interval: 1m
    input_series:
      - series: 'up{job="shop", service="gateway"}'
        values: '0x90'
      - series: 'jvm_memory_used_bytes{job="shop", service="gateway", area="heap"}'
        values: '99x90'
      - series: 'jvm_memory_max_bytes{job="shop", service="gateway", area="heap"}'
        values: '100x90'
      - series: 'process_start_time_seconds{job="shop", service="gateway"}'
        values: '0+60x90'
      - series: 'up{application="sovereign-mesh", node="a"}'
        values: '1x89 0'
      - series: 'jvm_memory_used_bytes{application="sovereign-mesh", node="a", area="heap"}'
        values: '94x90'
      - series: 'jvm_memory_max_bytes{application="sovereign-mesh", node="a", area="heap"}'
        values: '100x90'
      - series: 'process_start_time_seconds{application="sovereign-mesh", node="a"}'
        values: '0x70 4200x5 4500x15'
      - series: 'mesh_layer_healthy{node="a", layer="state"}'
        values: '1x88 0 0'
      - series: 'mesh_finding{node="a", code="GATEWAY-KEY-WITHOUT-PASSPHRASE"}'
        values: '1x90'
      - series: 'mesh_gateway_links{application="sovereign-mesh", node="a", instance="old"}'
        values: '1x40 stale'
      - series: 'mesh_gateway_links{application="sovereign-mesh", node="a", instance="new"}'
        values: '_x42 1x50'
      - series: 'mesh_disk_free_bytes{node="a", layer="state"}'
        values: '2e9x90'
      - series: 'mesh_disk_size_bytes{node="a", layer="state"}'
        values: '100e9x90'
      - series: 'mesh_state_disk_free_bytes{node="a"}'
        values: '2e9x90'
      - series: 'mesh_disk_free_bytes{node="a", layer="gateway"}'
        values: '90e9-1e8x90'
      - series: 'mesh_disk_size_bytes{node="a", layer="gateway"}'
        values: '100e9x90'
      - series: 'mesh_gateway_traffic_month_bytes{node="a"}'
        values: '79x90'
      - series: 'mesh_gateway_traffic_limit_bytes{node="a"}'
        values: '100x90'
      - series: 'mesh_gateway_traffic_month_bytes{node="unlimited"}'
        values: '500x90'
      - series: 'mesh_gateway_traffic_limit_bytes{node="unlimited"}'
        values: '0x90'
      - series: 'mesh_discovery_dials_total{node="a"}'
        values: '0+10x90'
      - series: 'mesh_discovery_dials_failed_total{node="a"}'
        values: '0+7x90'
      - series: 'mesh_routing_build_failures_total{node="a"}'
        values: '0+2x90'
      - series: 'mesh_routing_build_seconds_count{node="a"}'
        values: '0+3x90'
      - series: 'mesh_refusals_total{node="a"}'
        values: '0+2900x90'
      - series: 'mesh_gateway_banned{node="a"}'
        values: '10x90'
      - series: 'mesh_gateway_banned{namespace="staging", node="a"}'
        values: '10x90'
      - series: 'mesh_gateway_queued_bytes{node="a"}'
        values: '67108864x90'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="a", lane="0", le="30"}'
        values: '0+96x90'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="a", lane="0", le="60"}'
        values: '0+100x90'
      - series: 'mesh_gossip_delivery_latency_seconds_bucket{node="a", lane="0", le="+Inf"}'
        values: '0+100x90'
      - series: 'mesh_trust_evidence_unsigned_total{node="a"}'
        values: '0 7x90'
      - series: 'mesh_state_peers_differing{node="a"}'
        values: '3x90'
      - series: 'mesh_state_peers_agreeing{node="a"}'
        values: '1x90'
      - series: 'mesh_gateway_zones{node="a", state="unavailable"}'
        values: '0x80 1x10'
      - series: 'mesh_gateway_mirror_used_bytes{node="a"}'
        values: '89x90'
      - series: 'mesh_gateway_mirror_quota_bytes{node="a"}'
        values: '100x90'
      - series: 'mesh_gateway_zone_events_total{node="a", event="chunk-damaged"}'
        values: '0 4x90'
      - series: 'mesh_gateway_zone_events_total{node="a", event="mirror-full"}'
        values: '0 4x90'
      - series: 'mesh_gateway_zone_events_total{node="a", event="storage-failed"}'
        values: '0 4x90'
      - series: 'mesh_gateway_zone_events_total{node="a", event="audit-failed"}'
        values: '0 4x90'
      - series: 'mesh_gateway_zone_events_total{node="a", event="directory-full"}'
        values: '0 4x90'
      - series: 'mesh_gateway_zone_events_total{node="a", event="chunk-served"}'
        values: '0+9x90'
      - series: 'mesh_gateway_refused_total{node="a", reason="descriptor-shelf-full"}'
        values: '_ 40x90'
      - series: 'mesh_gateway_web_spent_budgets{node="a"}'
        values: '1x60 0x30'
      - series: 'mesh_gateway_web_requests_total{node="a", outcome="limited"}'
        values: '0+50x90'
      - series: 'mesh_gateway_follow_failed{node="a", follow="stable.shop"}'
        values: '0x87 1x3'
      - series: 'mesh_gateway_rollout_failed{node="a", label="stable.shop"}'
        values: '0x90'
      - series: 'mesh_gateway_rollout_pending_seconds{node="a", label="stable.shop"}'
        values: '0+60x55 0x35'
      - series: 'mesh_gateway_site_requests_seconds_count{node="a", site="stable.shop", status="4xx"}'
        values: '0+100x90'
      - series: 'mesh_gateway_site_requests_seconds_count{node="a", site="stable.shop", status="5xx"}'
        values: '0+1x90'
      - series: 'mesh_gateway_follow_behind_seconds{node="a", follow="stable.shop"}'
        values: '0x40 0+60x50'
      - series: 'mesh_gateway_follow_expiring{node="a", follow="stable.shop"}'
        values: '0x80 1x10'
      - series: 'mesh_gateway_follow_stale{node="a", follow="stable.shop"}'
        values: '0x80 1x10'
    alert_rule_test:
      - {eval_time: 90m, alertname: MeshServiceDown, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshNodeUnhealthy, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshNodeVanished, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshServiceRestarting, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshTargetUnlabelled, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshHeapNearlyFull, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshDiskFillingUp, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshDiskNearlyFull, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshTrafficNearLimit, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshTrafficLimitReached, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshNodeAlone, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshDialsFail, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshCircuitsFail, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshManyRefusals, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshPeersBanned, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshSendQueueFull, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshGossipSlow, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshEvidenceUnsigned, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshPeersDisagree, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshExposedServiceDown, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshZoneUnavailable, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshMirrorNearlyFull, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshZoneChunksDamaged, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshMirrorRefusesZones, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshMirrorStorageFails, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshMirrorAuditFailed, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshZoneDirectoryFull, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshDescriptorsFull, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshWebBudgetSpent, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshWebRefusesVisitors, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshRolloutFailed, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshRolloutBehind, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshRolloutStuck, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshSiteErrors, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshFollowExpiring, exp_alerts: []}
      - {eval_time: 90m, alertname: MeshFollowStale, exp_alerts: []}
