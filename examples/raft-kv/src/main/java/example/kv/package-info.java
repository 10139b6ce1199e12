/** A replicated key-value service that speaks the protocol of Redis. */
@NullMarked
package example.kv;

import org.jspecify.annotations.NullMarked;
