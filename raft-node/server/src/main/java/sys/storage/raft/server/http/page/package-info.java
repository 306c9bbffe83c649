/**
 * The web page that shows a cluster live in a browser. This package collects the members' states as
 * they change, and prepares them for drawing. It does no background work while no page is open.
 */
@NullMarked
package sys.storage.raft.server.http.page;

import org.jspecify.annotations.NullMarked;
