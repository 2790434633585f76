# A configuration of Prometheus for a cluster of three nodes; see docs/reference/metrics.md.
rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: swell-production
    authorization: { credentials_file: /etc/prometheus/swell-token }
    static_configs:
      - targets: ["node1:25580", "node2:25580", "node3:25580"]
