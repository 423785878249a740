package org.nakhoda.it.lane;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** One of the two {@link Lanes}. */
@Suite(failIfNoTests = false)
@SelectPackages(Lanes.PACKAGE)
@IncludeClassNamePatterns(Lanes.API)
class ApiLane {}
