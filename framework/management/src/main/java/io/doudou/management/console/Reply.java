package io.doudou.management.console;

/** The outcome of asking one node. */
sealed interface Reply permits Answer, Missing {}
