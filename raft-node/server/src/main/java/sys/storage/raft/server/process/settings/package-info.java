/**
 * The settings with which a member starts: its flags and environment variables, with their
 * defaults, spellings and limits.
 */
@NullMarked
package sys.storage.raft.server.process.settings;

import org.jspecify.annotations.NullMarked;
