/** A test of the servers under kills, pauses, partitions and a change of members. */
@NullMarked
package example.kv.torture;

import org.jspecify.annotations.NullMarked;
