package sys.storage.harness.seeds;

/** The seed from which the tests draw their inputs. {@code make test SEED=x} sets it. */
public final class TestSeed {

  public static final long VALUE = Long.getLong("test.seed", 1);

  private TestSeed() {}
}
