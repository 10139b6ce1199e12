/** A guest book on three Raft servers. */
@NullMarked
package example.guestbook;

import org.jspecify.annotations.NullMarked;
