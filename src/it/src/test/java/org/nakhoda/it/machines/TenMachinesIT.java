package org.nakhoda.it.machines;

import org.junit.jupiter.api.Tag;

/** The same tests with ten workers. */
@Tag("long")
class TenMachinesIT extends MachinesIT {
    @Override
    int workers() {
        return 10;
    }
}
