package org.nakhoda.it.masters;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.nakhoda.it.masters.fault.Faults;
import org.nakhoda.it.masters.topology.ExternalDatabase;
import org.nakhoda.it.masters.topology.MastersCluster;

/** As {@link FaultsOfMastersIT}, but that the masters have no databases: all work over one that is not theirs. */
@Tag("long")
class FaultsOverOneDatabaseIT extends MastersUnderFaults {
    @Override
    MastersCluster masters() {
        return MastersCluster.startOverOneDatabase(3, ExternalDatabase.Access.DIRECT);
    }

    @TestFactory
    List<DynamicTest> all_promises_are_kept_while_there_is() {
        return rounds(Faults.fewOverOneDatabase());
    }
}
