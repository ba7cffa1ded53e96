global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: mini-dynamo
    metrics_path: /actuator/prometheus
    # If the nodes have a secret: authorization: {credentials_file: /etc/prometheus/dynamo-secret}
    static_configs:
      - targets: ["localhost:9001", "localhost:9002", "localhost:9003"]
  # The dashboard refuses some requests for keys itself.
  - job_name: mini-dynamo-dashboard
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: ["localhost:8080"]
