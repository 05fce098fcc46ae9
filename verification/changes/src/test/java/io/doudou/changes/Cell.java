package io.doudou.changes;

/** What became of one value on one channel. */
record Cell(Channel channel, Outcome outcome, String detail) {

    enum Outcome {
        RIGHT('.'),
        LOUD('E'),
        SILENTLY_WRONG('S');

        final char sign;

        Outcome(char sign) {
            this.sign = sign;
        }
    }

    boolean isRight() {
        return outcome == Outcome.RIGHT;
    }
}
