package org.nakhoda.db.encryption;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollDomainSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.unix.DomainSocketAddress;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.config.encryption.KmsPluginConfig;

/**
 * Kubernetes' {@code v2.KeyManagementService}, over the gRPC that Ratis brings. Its few fields are addressed by number. Calls are rare,
 * so each has a connection of its own and nothing is left to close. All fail with {@link KmsException}.
 */
record KmsClient(KmsPluginConfig plugin) {
    private static final int STATUS_VERSION = 1;
    private static final int STATUS_HEALTH = 2;

    /** Plain or cipher text, in the requests and answers of Encrypt and Decrypt. */
    private static final int TEXT = 1;

    private static final int REQUEST_UID = 2;
    private static final int ENCRYPTED_KEY_ID = 2;
    private static final int ENCRYPTED_ANNOTATIONS = 3;
    private static final int DECRYPT_KEY_ID = 3;
    private static final int DECRYPT_ANNOTATIONS = 4;

    /** @param answer the plugin's whole EncryptResponse, which is what it takes to get the secret back */
    record Wrapped(KeyId key, ByteString answer) {}

    Wrapped wrap(byte[] secret) {
        requireHealth();
        UnknownFieldSet answer =
                call("Encrypt", request(ByteString.copyFrom(secret)).build(), "encrypt");
        String keyId = value(answer, ENCRYPTED_KEY_ID).toStringUtf8();
        if (keyId.isEmpty()) {
            throw new KmsException(plugin, "returns no key_id");
        }
        return new Wrapped(plugin.key(keyId), answer.toByteString());
    }

    byte[] unwrap(Wrapped wrapped) throws InvalidProtocolBufferException {
        UnknownFieldSet encrypted = UnknownFieldSet.parseFrom(wrapped.answer());
        UnknownFieldSet request = request(value(encrypted, TEXT))
                .addField(DECRYPT_KEY_ID, encrypted.getField(ENCRYPTED_KEY_ID))
                .addField(DECRYPT_ANNOTATIONS, encrypted.getField(ENCRYPTED_ANNOTATIONS))
                .build();
        return value(call("Decrypt", request, "decrypt with " + wrapped.key()), TEXT)
                .toByteArray();
    }

    private void requireHealth() {
        UnknownFieldSet status = call("Status", UnknownFieldSet.getDefaultInstance(), "report its status");
        String version = value(status, STATUS_VERSION).toStringUtf8();
        String health = value(status, STATUS_HEALTH).toStringUtf8();
        if (!Set.of("v2", "v2beta1").contains(version) || !health.equals("ok")) {
            throw new KmsException(
                    plugin, "has version \"" + version + "\" and health \"" + health + "\" instead of v2 and ok");
        }
    }

    private UnknownFieldSet call(String name, UnknownFieldSet request, String purpose) {
        MethodDescriptor.Marshaller<Empty> fields = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(fields, fields)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("v2.KeyManagementService/" + name)
                .build();
        Empty message = Empty.newBuilder().setUnknownFields(request).build();
        EventLoopGroup loop = new EpollEventLoopGroup(1);
        ManagedChannel channel = connect(loop);
        try {
            CallOptions options =
                    CallOptions.DEFAULT.withDeadlineAfter(plugin.timeout().toNanos(), TimeUnit.NANOSECONDS);
            return ClientCalls.blockingUnaryCall(channel, method, options, message)
                    .getUnknownFields();
        } catch (StatusRuntimeException e) {
            throw new KmsException(plugin, "failed to " + purpose + " (" + e.getMessage() + ")");
        } finally {
            channel.shutdownNow();
            loop.shutdownGracefully();
        }
    }

    private ManagedChannel connect(EventLoopGroup loop) {
        return NettyChannelBuilder.forAddress(
                        new DomainSocketAddress(plugin.socket().replaceFirst("^/@", "\0")))
                .channelType(EpollDomainSocketChannel.class, DomainSocketAddress.class)
                .eventLoopGroup(loop)
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .overrideAuthority("localhost")
                .directExecutor()
                .usePlaintext()
                .build();
    }

    private static UnknownFieldSet.Builder request(ByteString text) {
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(TEXT, text)
                .mergeLengthDelimitedField(
                        REQUEST_UID, ByteString.copyFromUtf8(UUID.randomUUID().toString()));
    }

    private static ByteString value(UnknownFieldSet message, int field) {
        List<ByteString> values = message.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.get(values.size() - 1);
    }
}
