package sys.storage.harness.seeds;

/** The seed from which the tests draw their inputs. {@code make test SEED=x} sets it. */
public final class TestSeed {

  public static final long VALUE = Long.getLong("test.seed", 1);

  private TestSeed() {}

  /** Returns the seed of one of many cases. With the default seed, that is the case's number. */
  public static long ofCase(int number) {
    return ((VALUE - 1) << Integer.SIZE) + number;
  }
}
