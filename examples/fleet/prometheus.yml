global: {scrape_interval: 5s, evaluation_interval: 5s}
rule_files: [mesh.yml]
scrape_configs:
  - job_name: mesh
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: ["publisher:8640"]
        labels: {application: sovereign-mesh, service: node, node: publisher}
      - targets: ["berlin:8640"]
        labels: {application: sovereign-mesh, service: node, node: berlin}
      - targets: ["lagos:8640"]
        labels: {application: sovereign-mesh, service: node, node: lagos}
      - targets: ["tokyo:8640"]
        labels: {application: sovereign-mesh, service: node, node: tokyo}
