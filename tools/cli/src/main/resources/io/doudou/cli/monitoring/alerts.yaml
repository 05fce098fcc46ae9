# Alert rules for Doudou services. Each runbook is a section of the manual. Change the thresholds as you like.
groups:
  - name: doudou
    rules:
      # A counter that is born within the window, as on a new node, has no increase; it counts with its whole value.
      - record: doudou:requests:increase
        expr: |
          sum by (namespace, application, version, canary, method, uri, status) (
            (
              (http_server_requests_seconds_count unless http_server_requests_seconds_count offset 5m)
                and on (job, instance) (doudou_node_info offset 5m or process_uptime_seconds < 10 * 60)
              or increase(http_server_requests_seconds_count[5m])
            )
            * on (job, instance) group_left (application, version, canary) doudou_node_info
          )
      - record: doudou:errors:share
        expr: |
          sum by (namespace, application, canary) (doudou:requests:increase{status=~"5.."})
            / sum by (namespace, application, canary) (doudou:requests:increase > 0)
      - record: doudou:queue:backlog
        expr: max by (namespace, topic, queue) (doudou_queue_backlog)
      # A Kubernetes Service outlasts its pods, and svc shutdown deletes it.
      - record: doudou:deployed
        expr: |
          group by (namespace, application) (
            up{job="doudou-services"} or label_replace(kube_service_info, "application", "$1", "service", "(.+)")
          )

      - alert: DoudouRequestsFail
        expr: sum by (namespace, application, method, uri) (doudou:requests:increase{status=~"5.."}) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.method }} {{ $labels.uri }} of {{ $labels.application }} responds with 5xx."
          runbook: docs/operate/symptoms.md#doudourequestsfail
      - alert: DoudouRequestsHang
        expr: |
          sum by (namespace, application, method, uri) (doudou:requests:increase{status="499"})
            / sum by (namespace, application, method, uri) (doudou:requests:increase > 0) > 0.25
        for: 6m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value | humanizePercentage }} of the callers of {{ $labels.method }} {{ $labels.uri }} at {{ $labels.application }} give up."
          runbook: docs/operate/symptoms.md#doudourequestshang
      - alert: DoudouCanaryFails
        expr: |
          doudou:errors:share{canary="true"} > 0.01
            unless on (namespace, application)
          doudou:errors:share{canary="true"} <= ignoring (canary) 2 * doudou:errors:share{canary="false"}
        labels:
          severity: critical
        annotations:
          summary: "The canary of {{ $labels.application }} fails {{ $value | humanizePercentage }} of its requests."
          runbook: docs/operate/symptoms.md#doudoucanaryfails
      # With one scrape in a minute, only irate has a result.
      - alert: DoudouOverloaded
        expr: (rate(doudou_http_shed_total[1m]) or irate(doudou_http_shed_total[3m])) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} refuses requests that it cannot serve in time."
          runbook: docs/operate/symptoms.md#doudouoverloaded
      - alert: DoudouDatabaseSlow
        expr: |
          avg_over_time(hikaricp_connections_pending[1m]) >= 1
            or (
              rate(hikaricp_connections_usage_seconds_sum[1m]) / rate(hikaricp_connections_usage_seconds_count[1m])
                or irate(hikaricp_connections_usage_seconds_sum[3m]) / irate(hikaricp_connections_usage_seconds_count[3m])
            ) > 1
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} waits for its database."
          runbook: docs/operate/symptoms.md#doudoudatabaseslow
      - alert: DoudouThreadBusy
        expr: doudou_threads_busy > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} has computed for minutes without a pause."
          runbook: docs/operate/symptoms.md#doudouthreadbusy
      - alert: DoudouNodeDown
        expr: up == 0 and on (job) last_over_time(doudou_node_info[1d])
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} does not respond."
          runbook: docs/operate/symptoms.md#doudounodedown
      # A node that never gets old, or one that ends again and again without a new version.
      - alert: DoudouCrashLoop
        expr: |
          (
            max_over_time(process_uptime_seconds[10m]) < 4 * 60 and on (job, instance) up offset 10m
              or resets(process_uptime_seconds[30m]) >= 3
          )
            and on (job, instance) count by (job, instance) (last_over_time(doudou_node_info[30m])) == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} starts again and again."
          runbook: docs/operate/symptoms.md#doudoucrashloop
      - alert: DoudouServiceGone
        expr: |
          doudou:deployed
            and on (namespace, application) last_over_time(doudou_node_info[1d])
            unless on (namespace, application) doudou_node_info
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.application }} is deployed, but none of its nodes responds."
          runbook: docs/operate/symptoms.md#doudouservicegone

      - alert: DoudouQueueStuck
        expr: |
          max by (namespace, topic, queue) (
            doudou_queue_backlog
              and doudou_queue_backlog offset 5m > 0
              and resets(doudou_queue_backlog[5m]) == 0
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} events of {{ $labels.topic }} wait in the queue {{ $labels.queue }}, which does not get shorter."
          runbook: docs/operate/symptoms.md#doudouqueuestuck
      - alert: DoudouQueueSlow
        expr: |
          min_over_time(doudou:queue:backlog[5m]) > 10 + min_over_time(doudou:queue:backlog[5m] offset 5m)
            and resets(doudou:queue:backlog[5m]) > 0
        for: 7m
        labels:
          severity: warning
        annotations:
          summary: "The queue {{ $labels.queue }} gets events of {{ $labels.topic }} faster than it handles them."
          runbook: docs/operate/symptoms.md#doudouqueueslow
      - alert: DoudouOutboxStuck
        expr: max by (namespace, job) (doudou_outbox_oldest_seconds) > 15 * 60
        labels:
          severity: critical
        annotations:
          summary: "An event of {{ $labels.job }} has not been delivered for {{ $value | humanizeDuration }}."
          runbook: docs/operate/symptoms.md#doudououtboxstuck
      - alert: DoudouDeadLetters
        expr: max by (namespace, job) (increase(doudou_event_dead_letters_total[15m]) > 0 or doudou_outbox_dead_letters > 0)
        labels:
          severity: warning
        annotations:
          summary: "An event has failed for good at {{ $labels.job }}."
          runbook: docs/operate/symptoms.md#doudoudeadletters
      - alert: DoudouEventsMissed
        expr: max by (namespace, topic, queue) (increase(doudou_event_gaps_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "The queue {{ $labels.queue }} may have missed events of {{ $labels.topic }}."
          runbook: docs/operate/symptoms.md#doudoueventsmissed
      # It follows a failure, so it often comes before the first scrape of a restarted node.
      - alert: DoudouCallDoubled
        expr: |
          max by (namespace, job) (
            increase(doudou_inbox_diverged_total[15m]) > 0
              or doudou_inbox_diverged_total > 0 and on (job, instance) process_uptime_seconds < 15 * 60
          )
        labels:
          severity: critical
        annotations:
          summary: "A retry at {{ $labels.job }} has called another service with other arguments, and both calls have taken effect."
          runbook: docs/operate/symptoms.md#doudoucalldoubled

      # Prometheus renames the label job of a metric to exported_job.
      - alert: DoudouJobFails
        expr: max by (namespace, job, exported_job) (increase(doudou_job_failures_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "The job {{ $labels.exported_job }} of {{ $labels.job }} has failed."
          runbook: docs/operate/symptoms.md#doudoujobfails
      - alert: DoudouWorkerFails
        expr: doudou_worker_failing_since_seconds{worker!~"broker-gap|live-settings|canary"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The background task {{ $labels.worker }} of {{ $labels.instance }} cannot do its work."
          runbook: docs/operate/symptoms.md#doudouworkerfails
      - alert: DoudouSettingsIgnored
        expr: doudou_worker_failing_since_seconds{worker=~"live-settings|canary"} > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A change of the live settings has no effect on {{ $labels.instance }} of {{ $labels.job }}."
          runbook: docs/operate/symptoms.md#doudousettingsignored
