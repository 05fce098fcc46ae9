# For "promtool test rules". A series has one value for each minute.
rule_files: [alerts.yaml]
tests:
  - name: the errors of a new node before its first scrape
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",application="a",canary="false"}', values: '_x20 1x10'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="500"}', values: '_x20 5x10'}
      - {series: 'process_uptime_seconds{job="a",instance="1"}', values: '_x20 30+60x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="DoudouRequestsFail"}', value: 1}
  - name: the first 502 of an old node
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",application="a",canary="false"}', values: '1x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="502"}', values: '_x20 1x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="DoudouRequestsFail"}', value: 1}
  - name: old errors when Prometheus itself is new
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",application="a",canary="false"}', values: '1x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="500"}', values: '5x30'}
      - {series: 'process_uptime_seconds{job="a",instance="1"}', values: '9000+60x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
  - name: a canary that fails no more often than the others
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",application="a",canary="false"}', values: '1x30'}
      - {series: 'doudou_node_info{job="a",instance="2",application="a",canary="true"}', values: '1x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="200"}', values: '0+100x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="500"}', values: '0+5x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="2",uri="/x",status="200"}', values: '0+100x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="2",uri="/x",status="500"}', values: '0+6x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DoudouRequestsFail"}', value: 1}
  - name: a canary that fails alone
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",application="a",canary="false"}', values: '1x30'}
      - {series: 'doudou_node_info{job="a",instance="2",application="a",canary="true"}', values: '1x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="200"}', values: '0+100x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="2",uri="/x",status="200"}', values: '0+100x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="2",uri="/x",status="500"}', values: '0+6x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DoudouRequestsFail"}', value: 1}
          - {labels: '{alertname="DoudouCanaryFails"}', value: 1}
  - name: a queue that is long but moves
    interval: 1m
    input_series:
      - {series: 'doudou_queue_backlog{job="a",instance="1"}', values: '50 70 60 90 80 99 90 95'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: []
  - name: an overloaded route
    interval: 1m
    input_series:
      - {series: 'doudou_http_shed_total{job="a",instance="1"}', values: '0+9x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="DoudouOverloaded"}', value: 1}
  - name: a node that is gone
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",application="a",canary="false"}', values: '1 1 stale'}
      - {series: 'up{job="a",instance="1"}', values: '1 1 0x20'}
      - {series: 'up{job="other",instance="2"}', values: '0x22'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="DoudouNodeDown"}', value: 1}
  - name: an outbox that cannot deliver
    interval: 1m
    input_series:
      - {series: 'doudou_outbox_oldest_seconds{job="a",instance="1"}', values: '0+60x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="DoudouOutboxStuck"}', value: 1}
  - name: a dead letter
    interval: 1m
    input_series:
      - {series: 'doudou_event_dead_letters_total{job="a",instance="1"}', values: '0 0 1 1'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="DoudouDeadLetters"}', value: 1}
  - name: a gap is no failing worker
    interval: 1m
    input_series:
      - {series: 'doudou_event_gaps_total{job="a",instance="1"}', values: '0 1x10'}
      - {series: 'doudou_worker_failing_since_seconds{job="a",instance="1",worker="broker-gap"}', values: '9x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="DoudouEventsMissed"}', value: 1}
  - name: a job that fails
    interval: 1m
    input_series:
      - {series: 'doudou_job_failures_total{job="a",instance="1",exported_job="report"}', values: '0 0 1 1'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="DoudouJobFails"}', value: 1}
  - name: a broker that is away
    interval: 1m
    input_series:
      - {series: 'doudou_worker_failing_since_seconds{job="a",instance="1",worker="nats"}', values: '9x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="DoudouWorkerFails"}', value: 1}
  - name: a wrong live file
    interval: 1m
    input_series:
      - {series: 'doudou_worker_failing_since_seconds{job="a",instance="1",worker="live-settings"}', values: '9x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="DoudouSettingsIgnored"}', value: 1}
