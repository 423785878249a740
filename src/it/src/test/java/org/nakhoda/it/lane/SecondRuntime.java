package org.nakhoda.it.lane;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** In the long round the tests of the shared node run again, on containerd 2. */
@Suite
@SelectPackages(Lanes.PACKAGE)
@IncludeClassNamePatterns(Lanes.OF_THE_RUNTIME)
class SecondRuntime {}
