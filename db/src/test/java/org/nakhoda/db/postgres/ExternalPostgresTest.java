package org.nakhoda.db.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.nakhoda.config.settings.Settings;
import org.postgresql.ds.PGSimpleDataSource;

class ExternalPostgresTest {
    private static PGSimpleDataSource source(String url) throws SQLException {
        return new ExternalPostgres(new Settings.Database(url, "", ""), Duration.ofSeconds(30))
                .dataSource()
                .unwrap(PGSimpleDataSource.class);
    }

    @Test
    void parametersInTheUrlWinOverTheDefaults() throws SQLException {
        PGSimpleDataSource source = source("jdbc:postgresql://a,b/db?prepareThreshold=0&connectTimeout=20"
                + "&socketTimeout=90&tcpKeepAlive=false&ApplicationName=mine&targetServerType=preferPrimary");

        assertThat(source.getPrepareThreshold()).isZero();
        assertThat(source.getConnectTimeout()).isEqualTo(20);
        assertThat(source.getSocketTimeout()).isEqualTo(90);
        assertThat(source.getTcpKeepAlive()).isFalse();
        assertThat(source.getApplicationName()).isEqualTo("mine");
        assertThat(source.getTargetServerType()).isEqualTo("preferPrimary");
    }

    @Test
    void whatTheUrlLeavesOpenHasTheStoresDefaults() throws SQLException {
        PGSimpleDataSource source = source("jdbc:postgresql://a/db?sslmode=require");

        assertThat(source.getPrepareThreshold()).isOne();
        assertThat(source.getConnectTimeout()).isEqualTo(5);
        assertThat(source.getSocketTimeout()).isEqualTo(30);
        assertThat(source.getApplicationName()).isEqualTo("nakhoda");
    }

    @Test
    void ofSeveralHostsThePrimaryIsChosen() throws SQLException {
        assertThat(source("jdbc:postgresql://a,b:5433/db").getTargetServerType())
                .isEqualTo("primary");
    }
}
