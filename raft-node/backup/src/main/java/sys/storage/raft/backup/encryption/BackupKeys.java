package sys.storage.raft.backup.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.FileKey;
import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanza;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys of a destination. New files are encrypted for the first key and the further recipients,
 * and every key opens older ones. Immutable.
 */
public final class BackupKeys {

  /** Writes plain files, and opens no encrypted one. */
  public static final BackupKeys NONE = new BackupKeys(List.of(), List.of(), "");

  /** Matches a {@link #label}. */
  public static final String LABEL = "age1[0-9a-z]{8}";

  /** Enough to recognize a public key. Whoever knew all of it could forge a backup. */
  private static final int LABEL_LENGTH = 12;

  private static final byte[] MAGIC = "age-encryption.org/".getBytes(US_ASCII);

  /** How much of a file {@link #isEncrypted} needs. */
  public static final int MAGIC_BYTES = MAGIC.length;

  private final List<Identity> identities;
  private final List<RecipientStanzaWriter> recipients;
  private final String origin;

  /** A secret key, with its public half. */
  public static final class Identity {

    private final RecipientStanzaReader reader;
    private final String recipient;

    private Identity(RecipientStanzaReader reader, String recipient) {
      this.reader = reader;
      this.recipient = recipient;
    }

    /** Parses a text that begins with {@code AGE-SECRET-KEY-1}. */
    public static Identity of(String text) throws GeneralSecurityException {
      var secret = new SecretKeySpec(text.getBytes(US_ASCII), "X25519");
      return new Identity(
          X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(text),
          new X25519KeyFactory().translateKey(secret).toString());
    }

    private String label() {
      return recipient.substring(0, LABEL_LENGTH);
    }
  }

  private BackupKeys(
      List<Identity> identities, List<RecipientStanzaWriter> recipients, String origin) {
    this.identities = List.copyOf(identities);
    this.recipients = List.copyOf(recipients);
    this.origin = origin;
  }

  /**
   * Combines keys.
   *
   * @param further public keys, which begin with {@code age1}
   * @param origin where the keys come from, for messages
   */
  public static BackupKeys of(List<Identity> identities, List<String> further, String origin)
      throws IOException {
    var texts = new ArrayList<>(List.of(identities.getFirst().recipient));
    texts.addAll(further);
    var recipients = new ArrayList<RecipientStanzaWriter>();
    for (String text : texts) {
      try {
        recipients.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(text.strip()));
      } catch (GeneralSecurityException | RuntimeException _) {
        // The text is not quoted, because it may be a secret key.
        throw new IOException(
            "recipient %d is not a public key: take the line that age-keygen -y prints for a key from age-keygen -pq=false"
                .formatted(recipients.size()));
      }
    }
    return new BackupKeys(identities, recipients, origin);
  }

  /** Whether a file that begins with these bytes is in the age format. */
  public static boolean isEncrypted(byte[] start) {
    return start.length >= MAGIC_BYTES
        && Arrays.equals(start, 0, MAGIC_BYTES, MAGIC, 0, MAGIC_BYTES);
  }

  public boolean encrypts() {
    return !identities.isEmpty();
  }

  /** The start of the public key for which new files are encrypted; empty if they are plain. */
  public Optional<String> label() {
    return identities.stream().findFirst().map(Identity::label);
  }

  /** Whether the key with this {@link #label} is among these. */
  public boolean has(String label) {
    return identities.stream().map(Identity::label).anyMatch(label::equals);
  }

  /** Returns the channel for a file's content. The file is complete once that is closed. */
  public WritableByteChannel writer(WritableByteChannel file) throws IOException {
    try {
      return encrypts()
          ? new StandardEncryptingChannelFactory().newEncryptingChannel(file, recipients)
          : file;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot encrypt for the recipients: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the content of an encrypted file. Read it to the end, because only that shows whether
   * the file was cut short.
   *
   * @param label that of the keys which wrote the file, if it is known
   * @throws DecryptionException here or from the result, if the key is missing or wrong, or the
   *     file is damaged
   */
  public ReadableByteChannel reader(ReadableByteChannel file, String name, Optional<String> label)
      throws IOException {
    String needed = label.map(" for the key %s..."::formatted).orElse("");
    if (!encrypts()) {
      throw new DecryptionException(
          "%s is encrypted%s, and no key was given: set encryption.keySecret in the destination, or use --key-file"
              .formatted(name, needed),
          /* isDamage= */ false);
    }
    try {
      return new Content(
          new StandardDecryptingChannelFactory().newDecryptingChannel(file, List.of(this::fileKey)),
          name);
    } catch (NoKeyFits _) {
      throw label.filter(this::has).isPresent()
          ? damaged(name)
          : new DecryptionException(
              "%s is encrypted%s, and no key in %s fits: add the key that it was written with"
                  .formatted(name, needed, origin),
              /* isDamage= */ false);
    } catch (GeneralSecurityException
        | PayloadException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | BufferUnderflowException _) {
      throw damaged(name);
    }
  }

  private FileKey fileKey(Iterable<RecipientStanza> stanzas) throws GeneralSecurityException {
    for (Identity identity : identities) {
      try {
        return identity.reader.getFileKey(stanzas);
      } catch (UnsupportedRecipientStanzaException _) {
        // The file may be for the next key.
      }
    }
    throw new NoKeyFits();
  }

  private static DecryptionException damaged(String name) {
    return new DecryptionException(
        name + " is damaged: its encrypted content was changed or cut short", /* isDamage= */ true);
  }

  private static final class NoKeyFits extends GeneralSecurityException {
    private static final long serialVersionUID = 1;
  }

  private record Content(ReadableByteChannel plain, String name) implements ReadableByteChannel {

    @Override
    public int read(ByteBuffer target) throws IOException {
      try {
        return plain.read(target);
      } catch (PayloadException _) {
        throw damaged(name);
      }
    }

    @Override
    public boolean isOpen() {
      return plain.isOpen();
    }

    @Override
    public void close() throws IOException {
      plain.close();
    }
  }
}
