/** An order that survives the crashes of its workers. */
@NullMarked
package example.order;

import org.jspecify.annotations.NullMarked;
