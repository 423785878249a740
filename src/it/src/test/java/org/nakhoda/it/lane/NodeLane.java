package org.nakhoda.it.lane;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The other of the two {@link Lanes}: all that is named nowhere else. */
@Suite(failIfNoTests = false)
@SelectPackages(Lanes.PACKAGE)
@IncludeClassNamePatterns(Lanes.ALL)
@ExcludeClassNamePatterns({Lanes.API, Lanes.ALONE})
class NodeLane {}
