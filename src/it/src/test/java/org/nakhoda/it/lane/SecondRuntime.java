package org.nakhoda.it.lane;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** In the long round the stories of the shared node are told once more, on containerd 2. */
@Suite
@SelectPackages(Lanes.PACKAGE)
@IncludeClassNamePatterns(Lanes.OF_THE_RUNTIME)
class SecondRuntime {}
