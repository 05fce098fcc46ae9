/**
 * Parsers and validators for HTTP text: headers, percent-encoding, Accept lists, file names, form
 * parameters, rates and address ranges.
 *
 * <p>Functions and small values, without state, threads or network buffers. A {@link
 * io.doudou.fault.Fault} that they throw for invalid text may be shown to the client. Begin with
 * {@link io.doudou.http.text.HeaderSyntax}.
 */
@NullMarked
package io.doudou.http.text;

import org.jspecify.annotations.NullMarked;
