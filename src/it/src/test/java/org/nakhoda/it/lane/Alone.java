package org.nakhoda.it.lane;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** After the two {@link Lanes}, with the machine to themselves. */
@Suite(failIfNoTests = false)
@SelectPackages(Lanes.PACKAGE)
@IncludeClassNamePatterns(Lanes.ALONE)
class Alone {}
