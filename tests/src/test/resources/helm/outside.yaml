ingress: {host: mesh.example.org, className: nginx, tlsSecret: page}
externalLinks: {enabled: true, endpoints: ["192.0.2.1:40511", "192.0.2.2:30001"]}
serviceMonitor: {enabled: true, rules: true, dashboards: true}
runtime: {resources: {limits: {cpu: 1}}}
