/** Records transactions over JDBC, and finds the isolation that each setting gives. */
@NullMarked
package example.isolation;

import org.jspecify.annotations.NullMarked;
