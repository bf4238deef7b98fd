# Labels the pods' metrics as the chart's ServiceMonitor does.
global: {scrape_interval: 15s, evaluation_interval: 5s}
rule_files: [../../helm/sovereign-mesh/files/alerts.yml]
scrape_configs:
  - job_name: mesh
    metrics_path: /actuator/prometheus
    kubernetes_sd_configs: [{role: endpoints, kubeconfig_file: /etc/kubernetes/kubeconfig}]
    relabel_configs:
      - source_labels: [__meta_kubernetes_service_label_app_kubernetes_io_component, __meta_kubernetes_endpoint_port_name]
        regex: metrics;http-.*
        action: keep
      - {source_labels: [__meta_kubernetes_endpoint_port_name], regex: http-(.*), target_label: service}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: node}
