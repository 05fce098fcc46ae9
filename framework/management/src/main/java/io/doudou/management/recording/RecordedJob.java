package io.doudou.management.recording;

import io.doudou.job.Job;
import io.doudou.job.Schedule;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Optional;

/**
 * The schedule and the task of a job, which note its next time and record its runs. Thread-safe.
 */
final class RecordedJob implements Schedule, Job.Task {

    private final Job job;
    private final Declarations.Owner owner;
    private final Recorder recorder;

    private volatile boolean isRunning;
    private volatile @Nullable LiveSpan lastRun;
    private volatile Optional<Instant> next = Optional.empty();

    RecordedJob(Job job, Declarations.Owner owner, Recorder recorder) {
        this.job = job;
        this.owner = owner;
        this.recorder = recorder;
    }

    @Override
    public Optional<Instant> next(Instant moment) {
        var time = job.schedule().next(moment);
        next = time;
        return time;
    }

    @Override
    public void run() throws Exception {
        isRunning = true;
        var span = recorder.beginJob(owner.service(), job.name());
        try (span) {
            try {
                span.call(() -> {
                    job.task().run();
                    return job;
                });
            } catch (Exception | Error failure) {
                span.failed(failure);
                throw failure;
            }
        } finally {
            lastRun = span;
            isRunning = false;
        }
    }

    JobState state(long originMicros) {
        var running = isRunning;
        var last = lastRun;
        return new JobState(
                job.name(),
                owner.service(),
                schedule(),
                running,
                last == null ? 0 : originMicros + last.startNanos / 1000,
                last == null ? 0 : last.durationNanos() / 1000,
                last != null && last.isFailed(),
                last == null ? "" : last.part.traceId(),
                running ? 0 : next.map(Recorder::micros).orElse(0L));
    }

    /** Only the framework's own schedules are known to describe themselves. */
    private String schedule() {
        var isOwn =
                job.schedule().getClass().getPackageName().equals(Schedule.class.getPackageName());
        return isOwn ? job.schedule().toString() : "custom";
    }
}
