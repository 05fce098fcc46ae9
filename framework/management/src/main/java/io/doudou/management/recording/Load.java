package io.doudou.management.recording;

/**
 * The load of this node.
 *
 * @param cpu the share of all its processors that the process has lately used, from 0 to 1
 * @param inFlight the requests that are being served
 */
public record Load(
        double cpu,
        int processors,
        long heapBytes,
        long heapBytesMax,
        long inFlight,
        long uptimeSeconds) {}
