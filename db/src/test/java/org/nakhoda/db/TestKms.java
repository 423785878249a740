package org.nakhoda.db;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet.Field;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollServerDomainSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.unix.DomainSocketAddress;

/** A KMS v2 plugin on a Unix socket. It keeps what it is given, and returns it for the same cipher text, key and annotation. */
final class TestKms implements AutoCloseable {
    /** The first encrypts, all decrypt. */
    volatile List<String> keys = List.of("ring:one");

    private final Map<List<Field>, Field> kept = new ConcurrentHashMap<>();
    private final EventLoopGroup loop = new EpollEventLoopGroup(1);
    private final ServerServiceDefinition.Builder service = ServerServiceDefinition.builder("v2.KeyManagementService");
    private final String socket = "nakhoda-kms-" + UUID.randomUUID();
    private final Server server;

    TestKms() throws IOException {
        serve("Status", request -> message(List.of(text("v2"), text("ok"), text(keys.get(0)))));
        serve("Encrypt", this::encrypt);
        serve("Decrypt", this::decrypt);
        server = NettyServerBuilder.forAddress(new DomainSocketAddress("\0" + socket))
                .channelType(EpollServerDomainSocketChannel.class)
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                .addService(service.build())
                .build()
                .start();
    }

    String provider() {
        return "kms: {apiVersion: v2, name: vault, endpoint: 'unix:///@" + socket + "', timeout: 1m}";
    }

    private UnknownFieldSet encrypt(UnknownFieldSet request) {
        String annotation = message(List.of(text("kms.example.org"), text("1")))
                .toByteString()
                .toStringUtf8();
        List<Field> answer = List.of(text(UUID.randomUUID().toString()), text(keys.get(0)), text(annotation));
        kept.put(answer, request.getField(1));
        return message(answer);
    }

    private UnknownFieldSet decrypt(UnknownFieldSet request) {
        if (keys.stream().map(TestKms::text).noneMatch(request.getField(3)::equals)) {
            throw Status.NOT_FOUND.asRuntimeException();
        }
        return message(List.of(kept.get(List.of(request.getField(1), request.getField(3), request.getField(4)))));
    }

    private void serve(String name, UnaryOperator<UnknownFieldSet> answer) {
        MethodDescriptor.Marshaller<Empty> fields = ProtoUtils.marshaller(Empty.getDefaultInstance());
        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(fields, fields)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("v2.KeyManagementService/" + name)
                .build();
        service.addMethod(method, ServerCalls.asyncUnaryCall((request, out) -> {
            try {
                out.onNext(Empty.newBuilder()
                        .setUnknownFields(answer.apply(request.getUnknownFields()))
                        .build());
                out.onCompleted();
            } catch (StatusRuntimeException e) {
                out.onError(e);
            }
        }));
    }

    private static Field text(String text) {
        return Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
    }

    /** Numbered from 1. */
    private static UnknownFieldSet message(List<Field> fields) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < fields.size(); i++) {
            message.addField(i + 1, fields.get(i));
        }
        return message.build();
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow().awaitTermination();
        loop.shutdownGracefully();
    }
}
