package sys.storage.raft.core;

/**
 * A member that knows that it was removed. It sends nothing except acknowledgements of its removal.
 */
final class Retired implements RoleState {

  @Override
  public Role role() {
    return Role.RETIRED;
  }
}
