package sys.storage.raft.engine.state.command;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleDeleteRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthRoleRevokePermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthUserRevokeRoleRequest;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.DeclareUserRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RemoveUserRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.SetQuotaRequest;
import sys.storage.raft.etcd.api.TxnRequest;

/**
 * Encodes and decodes the commands of the etcd API, and their replies. A command is the version
 * byte 2, a byte for the kind, and the protobuf request. A reply is either the byte 0 and the
 * protobuf response, or the byte 1, the number of a {@link Reason} and any detail in UTF-8.
 */
public final class EtcdCommand {

  private static final int VERSION = 2;
  private static final int HEAD_BYTES = 2;

  private static final byte DONE = 0;
  private static final byte REFUSED = 1;
  private static final Kind[] KINDS = Kind.values();

  /** The type of a request. The numbers are part of the log format. */
  public enum Kind {
    PUT(1, PutRequest.parser()),
    DELETE_RANGE(2, DeleteRangeRequest.parser()),
    TXN(3, TxnRequest.parser()),
    COMPACT(4, CompactionRequest.parser()),
    LEASE_GRANT(5, LeaseGrantRequest.parser()),
    LEASE_REVOKE(6, LeaseRevokeRequest.parser()),
    AUTH_ENABLE(7, AuthEnableRequest.parser()),
    AUTH_DISABLE(8, AuthDisableRequest.parser()),
    USER_ADD(9, AuthUserAddRequest.parser()),
    USER_DELETE(10, AuthUserDeleteRequest.parser()),
    USER_CHANGE_PASSWORD(11, AuthUserChangePasswordRequest.parser()),
    USER_GRANT_ROLE(12, AuthUserGrantRoleRequest.parser()),
    USER_REVOKE_ROLE(13, AuthUserRevokeRoleRequest.parser()),
    ROLE_ADD(14, AuthRoleAddRequest.parser()),
    ROLE_DELETE(15, AuthRoleDeleteRequest.parser()),
    ROLE_GRANT_PERMISSION(16, AuthRoleGrantPermissionRequest.parser()),
    ROLE_REVOKE_PERMISSION(17, AuthRoleRevokePermissionRequest.parser()),
    SET_QUOTA(18, SetQuotaRequest.parser()),
    DECLARE_USER(19, DeclareUserRequest.parser()),
    REMOVE_USER(20, RemoveUserRequest.parser()),
    LIMITED_GRANT(21, LimitedGrantRequest.parser()),
    LEASE_SILENCE(22, LeaseSilenceRequest.parser());

    private final int number;
    private final Parser<? extends MessageLite> parser;

    Kind(int number, Parser<? extends MessageLite> parser) {
      this.number = number;
      this.parser = parser;
    }
  }

  private EtcdCommand() {}

  public static byte[] encode(Kind kind, MessageLite request) {
    return encoded(new byte[] {VERSION, (byte) kind.number}, request);
  }

  private static byte[] encoded(byte[] head, MessageLite message) {
    byte[] bytes = Arrays.copyOf(head, head.length + message.getSerializedSize());
    try {
      var out = CodedOutputStream.newInstance(bytes, head.length, bytes.length - head.length);
      message.writeTo(out);
      out.checkNoSpaceLeft();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes;
  }

  /**
   * Whether a command is an etcd API command. {@link CommandCodec} decodes {@code /kv} commands.
   */
  public static boolean isOne(ByteBuffer command) {
    return command.remaining() >= HEAD_BYTES && command.get(command.position()) == VERSION;
  }

  /** Whether an etcd API command is a single put. */
  public static boolean isPut(ByteBuffer command) {
    return command.get(command.position() + 1) == Kind.PUT.number;
  }

  /** Whether an etcd API command grants a lease. */
  public static boolean isLeaseGrant(ByteBuffer command) {
    int number = command.get(command.position() + 1);
    return number == Kind.LEASE_GRANT.number || number == Kind.LIMITED_GRANT.number;
  }

  /** Whether an etcd API command ends a lease, for a client or because its time is up. */
  public static boolean isLeaseRevoke(ByteBuffer command) {
    return command.get(command.position() + 1) == Kind.LEASE_REVOKE.number;
  }

  /** Whether a reply has a response, and not a refusal. */
  public static boolean isDone(byte[] reply) {
    return reply[0] == DONE;
  }

  /**
   * Decodes a command's request. The class of the result identifies the kind of command. A put or a
   * transaction shares its keys and values with the buffer, and is valid while that is unchanged.
   */
  public static MessageLite decode(ByteBuffer command) throws EtcdFailure {
    int number = command.get(command.position() + 1);
    ByteBuffer request =
        command.slice(command.position() + HEAD_BYTES, command.remaining() - HEAD_BYTES);
    try {
      for (Kind kind : KINDS) {
        if (kind.number == number) {
          CodedInputStream in = UnsafeByteOperations.unsafeWrap(request).newCodedInput();
          in.enableAliasing(kind == Kind.PUT || kind == Kind.TXN);
          return kind.parser.parseFrom(in);
        }
      }
      throw new EtcdFailure(Reason.MALFORMED);
    } catch (InvalidProtocolBufferException e) {
      throw new EtcdFailure(Reason.MALFORMED);
    }
  }

  /** Whether a command may write values, and therefore needs free space. */
  public static boolean writesValues(ByteBuffer command) {
    try {
      return switch (decode(command)) {
        case PutRequest _ -> true;
        case TxnRequest txn -> EtcdChecks.writesValues(txn);
        default -> false;
      };
    } catch (EtcdFailure malformed) {
      return false;
    }
  }

  /** Encodes the reply to an executed command. */
  public static byte[] reply(MessageLite response) {
    return encoded(new byte[] {DONE}, response);
  }

  /** Encodes the reply to an executed command whose response is already encoded. */
  public static byte[] reply(ByteString response) {
    var reply = new byte[1 + response.size()];
    reply[0] = DONE;
    response.copyTo(reply, 1);
    return reply;
  }

  /** Encodes the reply to a refused command. */
  public static byte[] reply(EtcdFailure refusal) {
    return Bytes.concat(
        new byte[] {REFUSED, (byte) refusal.reason().number()},
        refusal.detail().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Returns the position of the encoded response in a reply.
   *
   * @throws EtcdFailure if the command was refused
   */
  public static int responseAt(byte[] reply) throws EtcdFailure {
    if (reply[0] == REFUSED) {
      throw new EtcdFailure(
          Reason.of(reply[1]),
          new String(reply, HEAD_BYTES, reply.length - HEAD_BYTES, StandardCharsets.UTF_8));
    }
    return 1;
  }

  /**
   * Decodes a reply.
   *
   * @param parser parses the response type that belongs to the kind of command
   * @param member the header fields that the responding member adds. The header in the reply
   *     contains only the revision
   */
  public static <T extends MessageLite> T response(
      byte[] reply, Parser<T> parser, ResponseHeader member) throws EtcdFailure {
    int at = responseAt(reply);
    try {
      // Appending a second header adds the member's fields to the first, because protobuf merges
      // duplicate fields. PutResponse works for any response type, because the header has the same
      // field number in all of them.
      ByteString header = PutResponse.newBuilder().setHeader(member).build().toByteString();
      return parser.parseFrom(
          UnsafeByteOperations.unsafeWrap(reply, at, reply.length - at).concat(header));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the state machine's reply cannot be read", e);
    }
  }
}
