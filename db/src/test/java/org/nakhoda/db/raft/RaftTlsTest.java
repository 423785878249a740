package org.nakhoda.db.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nakhoda.db.raft.TestRaftGroup.confirmed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.api.GroupManagementApi;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.db.TestMastersCa;
import org.nakhoda.db.ha.consensus.ConsensusException;
import org.nakhoda.db.identity.CertificateCapturingClient;

/** Who may speak to a master, and to whom a master speaks. */
@Timeout(120)
class RaftTlsTest {
    @TempDir
    private Path directory;

    private TestRaftGroup voyage;
    private RatisConsensus leader;
    private volatile boolean allRevoked;

    @BeforeEach
    void begin() throws Exception {
        voyage = new TestRaftGroup(directory);
        leader = voyage.open(
                "a", Optional.of(List.of(voyage.member("a"))), voyage.tls("a").withRevoked(any -> allRevoked));
        TestRaftGroup.until(() -> leader.leadingTerm().isPresent());
    }

    @AfterEach
    void end() {
        voyage.close();
    }

    private void isNotTakenIn(RaftTls tls) throws Exception {
        RatisConsensus other = voyage.open("b", Optional.empty(), tls);

        assertThatThrownBy(() -> leader.addLearner(voyage.member("b"), Duration.ofSeconds(4)))
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining(voyage.member("b").raft());

        assertThat(other.leader()).isEmpty();
        assertThat(confirmed(leader)).isTrue();
        voyage.stop("b");
    }

    @Test
    void a_certificate_of_another_authority_is_refused() throws Exception {
        isNotTakenIn(ofAnotherAuthority());
    }

    @Test
    void a_member_that_trusts_another_authority_refuses_the_leader() throws Exception {
        RaftTls own = voyage.tls("b");

        isNotTakenIn(new RaftTls(ofAnotherAuthority().authority(), own.certificate(), own.key()));
    }

    private RaftTls ofAnotherAuthority() {
        return RaftTls.in(new TestMastersCa().issue(directory.resolve("other"), "b", TestRaftGroup.ADDRESS));
    }

    @Test
    void a_certificate_for_another_address_is_refused() throws Exception {
        isNotTakenIn(RaftTls.in(voyage.authority.issue(directory.resolve("elsewhere"), "b", "127.0.0.99")));
    }

    @Test
    void a_revoked_certificate_is_refused_on_an_open_connection_once_its_master_is_removed() throws Exception {
        voyage.open("b");
        try (RaftClient client = RaftClient.newBuilder()
                .setRaftGroup(RaftGroup.valueOf(
                        RaftGroupId.valueOf(voyage.group),
                        RaftMembership.peer(voyage.member("a"), RaftPeerRole.FOLLOWER)))
                .setProperties(new RaftProperties())
                .setParameters(tlsOf("b"))
                .setRetryPolicy(RetryPolicies.noRetry())
                .build()) {
            GroupManagementApi port = client.getGroupManagementApi(RaftPeerId.valueOf("a"));
            assertThat(port.list().getGroupIds()).as("unknown, but not revoked").hasSize(1);

            leader.addLearner(voyage.member("b"), TestRaftGroup.LIMIT);
            allRevoked = true;
            assertThat(port.list().getGroupIds()).as("revoked, but a member").hasSize(1);

            leader.remove("b", TestRaftGroup.LIMIT);
            assertThatThrownBy(port::list).hasStackTraceContaining("its certificate is revoked");
        }
    }

    private Parameters tlsOf(String name) throws IOException {
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(parameters, voyage.tls(name).config());
        return parameters;
    }

    @Test
    void a_renewed_certificate_is_shown_to_who_comes_next() throws Exception {
        X509Certificate first = shown();

        voyage.tls("a");

        assertThat(shown()).isNotEqualTo(first);
        assertThat(confirmed(leader)).isTrue();
    }

    private X509Certificate shown() throws Exception {
        CertificateCapturingClient shown =
                new CertificateCapturingClient(voyage.home("pki").resolve("a"));
        try (SSLSocket socket = (SSLSocket) shown.context()
                .getSocketFactory()
                .createSocket(TestRaftGroup.ADDRESS, voyage.member("a").raftPort())) {
            socket.startHandshake();
        }
        return shown.certificate();
    }

    @Test
    void who_shows_no_certificate_gets_no_answer() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream pem = Files.newInputStream(voyage.tls("x").authority())) {
            trusted.setCertificateEntry("masters", (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        trust.init(trusted);
        context.init(null, trust.getTrustManagers(), null);

        try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(TestRaftGroup.ADDRESS, voyage.member("a").raftPort())) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            assertThatThrownBy(() -> {
                        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes("US-ASCII"));
                        if (socket.getInputStream().read() < 0) {
                            throw new IOException("closed");
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void an_address_of_this_machine_is_listened_on_alone() throws Exception {
        assertThat(RaftSettings.listenAddress("127.0.0.1")).isEqualTo("127.0.0.1");
        assertThat(RaftSettings.listenAddress("localhost")).isEmpty();
        assertThat(RaftSettings.listenAddress("192.0.2.7")).isEmpty();
    }
}
