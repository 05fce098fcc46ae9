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
  - name: a retry with other arguments, on an old node and on one that has just started
    interval: 1m
    input_series:
      - {series: 'doudou_inbox_diverged_total{job="old",instance="1"}', values: '0 0 1x30'}
      - {series: 'process_uptime_seconds{job="old",instance="1"}', values: '9000+60x32'}
      - {series: 'doudou_inbox_diverged_total{job="new",instance="2"}', values: '1x32'}
      - {series: 'process_uptime_seconds{job="new",instance="2"}', values: '20+60x32'}
      - {series: 'doudou_inbox_diverged_total{job="well",instance="3"}', values: '0x32'}
      - {series: 'process_uptime_seconds{job="well",instance="3"}', values: '20+60x32'}
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="DoudouCallDoubled",job="old"}', value: 1}
          - {labels: '{alertname="DoudouCallDoubled",job="new"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []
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
  - name: the pods of a service or subscriber vanish
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x5 stale'}
      - {series: 'up{job="a",instance="1"}', values: '1x5 stale'}
      - {series: 'up{job="doudou-services",instance="a.n.svc:6060",namespace="n",application="a"}', values: '0x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="DoudouServiceGone"}', value: 1}
  - name: the same with kube-state-metrics
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x5 stale'}
      - {series: 'kube_service_info{namespace="n",service="a"}', values: '1x30'}
      - {series: 'kube_service_info{namespace="n",service="other"}', values: '1x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="DoudouServiceGone"}', value: 1}
  - name: svc shutdown
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x5 stale'}
      - {series: 'up{job="a",instance="1"}', values: '1x5 0 stale'}
      - {series: 'up{job="doudou-services",instance="a.n.svc:6060",namespace="n",application="a"}', values: '0x6 stale'}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 40m
        exp_samples: []
  - name: a rolling update of an idle service
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x20 stale'}
      - {series: 'up{job="a",instance="1"}', values: '1x20 0 stale'}
      - {series: 'process_uptime_seconds{job="a",instance="1"}', values: '9000+60x20 stale'}
      - {series: 'doudou_node_info{job="a",instance="2",namespace="n",application="a",canary="false"}', values: '_x20 1x30'}
      - {series: 'up{job="a",instance="2"}', values: '_x19 0 1x30'}
      - {series: 'process_uptime_seconds{job="a",instance="2"}', values: '_x20 10+60x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="200"}', values: '7x20 stale'}
      - {series: 'up{job="doudou-services",instance="a.n.svc:6060",namespace="n",application="a"}', values: '0x50'}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 50m
        exp_samples: []
  - name: updates on one machine, and a node that is back after an outage
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false",version="1"}', values: '1x11 stale'}
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false",version="2"}', values: '_x12 1x11 stale'}
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false",version="3"}', values: '_x24 1x30'}
      - {series: 'up{job="a",instance="1"}', values: '1x54'}
      - {series: 'process_uptime_seconds{job="a",instance="1"}', values: '9000+60x11 10+60x5 10+60x5 10+60x30'}
      - {series: 'doudou_node_info{job="a",instance="2",namespace="n",application="a",canary="false"}', values: '1x11 stale _x7 1x34'}
      - {series: 'up{job="a",instance="2"}', values: '1x11 0x7 1x34'}
      - {series: 'process_uptime_seconds{job="a",instance="2"}', values: '9000+60x11 stale _x7 10+60x34'}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 54m
        exp_samples: []
  - name: a crash loop, up for a tenth of the time
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x5 1 stale _ _ 1 stale _ _ 1 stale _ _ 1 stale _ _ 1 stale _ _ 1 stale _ _'}
      - {series: 'up{job="a",instance="1"}', values: '1x5 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0'}
      - {series: 'process_uptime_seconds{job="a",instance="1"}', values: '9000+60x5 20 stale _ _ 20 stale _ _ 20 stale _ _ 20 stale _ _ 20 stale _ _ 20 stale _ _'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 22m
        exp_samples:
          - {labels: '{alertname="DoudouCrashLoop"}', value: 1}
  - name: a node that ends every seven minutes
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x45'}
      - {series: 'up{job="a",instance="1"}', values: '1x45'}
      - {series: 'process_uptime_seconds{job="a",instance="1"}', values: '10+60x6 10+60x6 10+60x6 10+60x6 10+60x6 10+60x6'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="DoudouCrashLoop"}', value: 1}
  - name: a route whose callers give up
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="200"}', values: '0+9x10 90x20'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="499"}', values: '_x11 8+8x20'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DoudouRequestsHang"}', value: 1}
  - name: a few callers that leave
    interval: 1m
    input_series:
      - {series: 'doudou_node_info{job="a",instance="1",namespace="n",application="a",canary="false"}', values: '1x30'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="200"}', values: '0x10 0+20x20'}
      - {series: 'http_server_requests_seconds_count{job="a",instance="1",uri="/x",status="499"}', values: '0 0 1x9 1+1x20'}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []
  - name: a queue that moves, but falls behind
    interval: 1m
    input_series:
      - {series: 'doudou_queue_backlog{job="a",instance="1"}', values: '0 40 30 100 90 160 150 220 210 280 270 340 330 400 390 460 450 520 510 580 570'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="DoudouQueueSlow"}', value: 1}
  - name: a queue that works off one burst
    interval: 1m
    input_series:
      - {series: 'doudou_queue_backlog{job="a",instance="1"}', values: '0x5 9000-300x29 0x5'}
    promql_expr_test:
      - expr: count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 40m
        exp_samples: []
  - name: a slow database
    interval: 1m
    input_series:
      - {series: 'hikaricp_connections_usage_seconds_sum{job="a",instance="1"}', values: '0+30x10'}
      - {series: 'hikaricp_connections_usage_seconds_count{job="a",instance="1"}', values: '0+9x10'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="DoudouDatabaseSlow"}', value: 1}
