# Scrapes the six services of a node. Where they are is in targets/*.yml; another deployment brings its own file there.
global:
  scrape_interval: 15s
  scrape_timeout: 10s
  evaluation_interval: 15s

rule_files:
  - alerts/*.yml

scrape_configs:
  - job_name: mesh
    metrics_path: /actuator/prometheus
    file_sd_configs:
      - files: [targets/*.yml]
    # The alerts and dashboards recognise our targets by this label.
    relabel_configs:
      - {target_label: application, replacement: sovereign-mesh}
