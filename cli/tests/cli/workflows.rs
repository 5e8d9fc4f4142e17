//! The conditions that keep `pages.yml` from publishing an older site. Only GitHub can run them.

const PAGES: &str = include_str!("../../../.github/workflows/pages.yml");

#[test]
fn only_the_tip_of_main_is_deployed() {
    let (build, deploy) = PAGES.split_once("\n  deploy:\n").expect("it has that job");
    assert!(build.contains("workflow_run.head_sha == github.sha"));
    assert!(build.contains("github.ref == 'refs/heads/main'"));
    assert!(!build.contains(" ref: "), "the site has to be that of the commit it's named after");

    let (before, _) = deploy.split_once("uses: actions/deploy-pages").expect("it deploys");
    assert!(before.trim_end().ends_with("if: steps.main.outputs.tip == github.sha"));
}
