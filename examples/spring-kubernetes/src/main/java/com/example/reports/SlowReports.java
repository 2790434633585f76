package com.example.reports;

import io.swell.spring.SwellDeployment;

/** Stands for slow work: each page takes a second. */
@SwellDeployment("reports")
class SlowReports implements Reports {
    @Override
    public String render(int pages) throws InterruptedException {
        Thread.sleep(1_000L * pages);
        return pages + " pages from " + System.getenv("HOSTNAME");
    }
}
